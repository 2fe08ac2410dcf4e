package glomers.workbench.instrumentation;

import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites a synchronized method to enter and exit its monitor through {@link Probe} calls. */
final class SynchronizedMethod extends MethodVisitor {
  private final RewrittenClass enclosingClass;
  private final String displayName;
  private final boolean isStatic;
  private final Label begin = new Label();
  private int lockSite;
  private boolean hasLine;

  SynchronizedMethod(MethodVisitor writer, RewrittenClass enclosingClass, int access, String name) {
    super(Opcodes.ASM9, writer);
    this.enclosingClass = enclosingClass;
    displayName = enclosingClass.displayName(name);
    isStatic = (access & Opcodes.ACC_STATIC) != 0;
  }

  @Override
  public void visitCode() {
    super.visitCode();
    lockSite = enclosingClass.addSite(0, displayName, AccessKind.LOCK, MethodEffects.NONE, null);
    probeMonitor("enter");
    super.visitLabel(begin);
  }

  @Override
  public void visitLineNumber(int number, Label start) {
    if (!hasLine) {
      enclosingClass.setLine(lockSite, number);
    }
    hasLine = true;
    super.visitLineNumber(number, start);
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
      probeMonitor("exit");
    }
    super.visitInsn(opcode);
  }

  /** Appends a handler that exits the monitor if an exception escapes, as the JVM would. */
  @Override
  public void visitMaxs(int maxStack, int maxLocals) {
    Label end = new Label();
    super.visitLabel(end);
    // This catch-all handler is added last, so the method's own handlers take precedence.
    super.visitTryCatchBlock(begin, end, end, null);
    Object[] locals = isStatic ? new Object[0] : new Object[] {enclosingClass.name()};
    super.visitFrame(
        Opcodes.F_FULL, locals.length, locals, 1, new Object[] {"java/lang/Throwable"});
    probeMonitor("exit");
    super.visitInsn(Opcodes.ATHROW);
    super.visitMaxs(maxStack, maxLocals);
  }

  private void probeMonitor(String probe) {
    if (isStatic) {
      super.visitLdcInsn(Type.getObjectType(enclosingClass.name()));
    } else {
      super.visitVarInsn(Opcodes.ALOAD, 0);
    }
    Instructions.push(mv, lockSite);
    Instructions.probe(mv, probe, "(Ljava/lang/Object;I)V");
  }
}
