package glomers.workbench.guard;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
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
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new CheckedClass(reader, writer), 0);
    return writer.toByteArray();
  }

  private static boolean mayWait(String owner, String name, String descriptor) {
    return WAITING.matcher(owner + "." + name + descriptor).lookingAt();
  }

  private static final class CheckedClass extends ClassVisitor {
    private final ClassReader original;
    private int lambdas;

    CheckedClass(ClassReader original, ClassWriter writer) {
      super(Opcodes.ASM9, writer);
      this.original = original;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
      return new Checks(code, this, name);
    }

    /**
     * Adds the method that javac would generate for {@code it -> it.target()} in {@code method}.
     */
    Handle addLambda(Handle target, Type receiver, String method, int line) {
      String outer = method.startsWith("<") ? "new" : method.replace("lambda$", "");
      String name = "lambda$" + outer + "$waits" + lambdas++;
      Type result = Type.getReturnType(target.getDesc());
      String descriptor = Type.getMethodDescriptor(result, receiver);
      int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
      int invoke = target.isInterface() ? Opcodes.INVOKEINTERFACE : Opcodes.INVOKEVIRTUAL;
      MethodVisitor code = visitMethod(access, name, descriptor, null, null);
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

  private static final class Checks extends MethodVisitor {
    private final Set<Label> before = new LinkedHashSet<>();
    private final CheckedClass enclosing;
    private final String methodName;
    private int line;

    Checks(MethodVisitor method, CheckedClass enclosing, String methodName) {
      super(Opcodes.ASM9, method);
      this.enclosing = enclosing;
      this.methodName = methodName;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      // An added method must not end code that the original would run.
      if (!methodName.contains(ProgramFrames.ADDED)) {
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
    public void visitLineNumber(int line, Label start) {
      super.visitLineNumber(line, start);
      this.line = line;
    }

    /**
     * Turns a reference such as {@code CompletableFuture::join} into a lambda, which is checked.
     */
    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      Object[] changed = arguments.clone();
      if (bootstrap.getName().equals("metafactory")
          && arguments[1] instanceof Handle target
          && mayWait(target.getOwner(), target.getName(), target.getDesc())) {
        Type[] bound = Type.getArgumentTypes(descriptor);
        Type receiver = bound.length > 0 ? bound[0] : Type.getObjectType(target.getOwner());
        changed[1] = enclosing.addLambda(target, receiver, methodName, line);
      }
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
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
