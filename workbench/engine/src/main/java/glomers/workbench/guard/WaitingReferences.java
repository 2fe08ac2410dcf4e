package glomers.workbench.guard;

import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Turns each method reference that may wait, such as {@code CompletableFuture::join}, into a
 * lambda. The call is then in the program's code, where it has a line and {@link EndableLoops} can
 * check it. This must precede any other rewriting of references, so that all copies report the same
 * line.
 */
public final class WaitingReferences extends ClassVisitor {
  private final ClassReader original;
  private int lambdas;

  private WaitingReferences(ClassReader original, ClassWriter writer) {
    super(Opcodes.ASM9, writer);
    this.original = original;
  }

  /** Returns a copy of the class file without such references. */
  public static byte[] in(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new WaitingReferences(reader, writer), 0);
    return writer.toByteArray();
  }

  @Override
  public MethodVisitor visitMethod(
      int access, String method, String type, String signature, String[] exceptions) {
    return new MethodVisitor(api, super.visitMethod(access, method, type, signature, exceptions)) {
      private int line;

      @Override
      public void visitLineNumber(int line, Label start) {
        super.visitLineNumber(line, start);
        this.line = line;
      }

      @Override
      public void visitInvokeDynamicInsn(
          String name, String descriptor, Handle bootstrap, Object... arguments) {
        Object[] changed = arguments.clone();
        if (bootstrap.getName().equals("metafactory")
            && arguments[1] instanceof Handle target
            && EndableLoops.mayWait(target.getOwner(), target.getName(), target.getDesc())) {
          Type[] bound = Type.getArgumentTypes(descriptor);
          Type receiver = bound.length > 0 ? bound[0] : Type.getObjectType(target.getOwner());
          changed[1] = addLambda(target, receiver, method, line);
        }
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
      }
    };
  }

  /** Adds the method that javac would generate for {@code it -> it.target()} in {@code method}. */
  private Handle addLambda(Handle target, Type receiver, String method, int line) {
    String outer = method.startsWith("<") ? "new" : method.replace("lambda$", "");
    String name = "lambda$" + outer + "$waits" + lambdas++;
    Type result = Type.getReturnType(target.getDesc());
    String descriptor = Type.getMethodDescriptor(result, receiver);
    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
    int invoke = target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
    MethodVisitor code = super.visitMethod(access, name, descriptor, null, null);
    Label start = new Label();
    code.visitCode();
    code.visitLabel(start);
    code.visitLineNumber(line, start);
    code.visitVarInsn(Opcodes.ALOAD, 0);
    code.visitMethodInsn(
        invoke, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
    code.visitInsn(result.getOpcode(Opcodes.IRETURN));
    code.visitMaxs(1, 1);
    code.visitEnd();
    boolean isInterface = (original.getAccess() & Opcodes.ACC_INTERFACE) != 0;
    return new Handle(
        Opcodes.H_INVOKESTATIC, original.getClassName(), name, descriptor, isInterface);
  }
}
