package glomers.workbench.guard;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Makes a program's loops end when its simulation was abandoned. Java can't stop a thread, so a
 * handler with an endless loop would keep a processor busy for as long as this process lives. At
 * the start of each method, and before each jump back, the code calls {@link
 * ProgramHooks#endIfStopped}; and before it may wait for another thread, {@link
 * ProgramHooks#endIfWaiting}. Line numbers stay as they are.
 */
public final class EndableLoops {
  /** Methods without parameters that may wait. */
  private static final Pattern WAITING =
      Pattern.compile(
          "(java/lang/Object\\.wait|java/util/concurrent/(\\w*Future\\.(get|join)|\\w*(Queue|Deque)\\.take"
              + "|CountDownLatch\\.await|locks/Condition\\.await(Uninterruptibly)?))\\(\\)");

  private EndableLoops() {}

  /**
   * The same class with these calls.
   *
   * @param classFile its class file
   */
  public static byte[] in(byte[] classFile) {
    ClassReader reader = new ClassReader(WaitingReferences.in(classFile));
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
            return new Checks(code, name.contains(ProgramFrames.ADDED));
          }
        },
        0);
    return writer.toByteArray();
  }

  static boolean mayWait(String owner, String name, String descriptor) {
    return WAITING.matcher(owner + "." + name + descriptor).lookingAt();
  }

  private static final class Checks extends MethodVisitor {
    private final Set<Label> before = new LinkedHashSet<>();
    private final boolean isAdded; // then it must not end code that the original would run

    Checks(MethodVisitor method, boolean isAdded) {
      super(Opcodes.ASM9, method);
      this.isAdded = isAdded;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      if (!isAdded) {
        call();
      }
    }

    @Override
    public void visitLabel(Label label) {
      super.visitLabel(label);
      before.add(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      if (before.contains(label)) {
        call();
      }
      super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      if (mayWait(owner, name, descriptor)) {
        super.visitInsn(Opcodes.DUP);
        guard("endIfWaiting", "(Ljava/lang/Object;)V");
      }
      super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      super.visitMaxs(maxStack + 1, maxLocals);
    }

    /** The call takes nothing from the stack and leaves nothing there. */
    private void call() {
      guard("endIfStopped", "()V");
    }

    private void guard(String method, String descriptor) {
      super.visitMethodInsn(
          Opcodes.INVOKESTATIC,
          Type.getInternalName(ProgramHooks.class),
          method,
          descriptor,
          false);
    }
  }
}
