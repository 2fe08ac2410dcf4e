package glomers.workbench.instrumentation;

import java.util.Set;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * Removes {@code final} from the methods that a record declares itself, so that reflection can tell
 * them from those that the compiler generates, which are final.
 */
final class RecordMethods extends ClassVisitor {
  private final Set<String> generated = new TreeSet<>();

  RecordMethods(ClassReader record, ClassVisitor next) {
    super(Opcodes.ASM9, next);
    MethodVisitor finder =
        new MethodVisitor(api) {
          @Override
          public void visitInvokeDynamicInsn(
              String name, String type, Handle bootstrap, Object... args) {
            if (bootstrap.getOwner().equals("java/lang/runtime/ObjectMethods")) {
              generated.add(name);
            }
          }
        };
    record.accept(
        new ClassVisitor(api) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String type, String signature, String[] exceptions) {
            return finder;
          }
        },
        0);
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String name, String type, String signature, String[] exceptions) {
    int flags = generated.contains(name) ? access : access & ~Opcodes.ACC_FINAL;
    return super.visitMethod(flags, name, type, signature, exceptions);
  }
}
