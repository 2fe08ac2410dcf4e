package glomers.workbench.instrumentation;

import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * A generated method that wraps a call to {@code target} and notifies {@link Probe} before and
 * after it. The bridge is static unless it wraps a {@code super} call. Immutable.
 *
 * @param owner the internal name of the class that declares the bridge
 * @param opcode the instruction that invokes the target, or {@code NEW} for a constructor
 * @param site the index of the call's {@link Site}
 */
record Bridge(String owner, String name, int opcode, Handle target, int site) {
  private static final String ARRAY = "[Ljava/lang/Object;";

  /** Returns the invoke opcode for a method reference, or {@code NOP} if it can't be bridged. */
  static int opcode(Handle reference) {
    return switch (reference.getTag()) {
      case Opcodes.H_INVOKESTATIC -> Opcodes.INVOKESTATIC;
      case Opcodes.H_INVOKEVIRTUAL -> Opcodes.INVOKEVIRTUAL;
      case Opcodes.H_INVOKEINTERFACE -> Opcodes.INVOKEINTERFACE;
      case Opcodes.H_NEWINVOKESPECIAL -> Opcodes.NEW;
      default -> Opcodes.NOP;
    };
  }

  private boolean isSuper() {
    return opcode == Opcodes.INVOKESPECIAL;
  }

  /**
   * Returns the bridge's descriptor. It matches the target's, except that a static bridge to an
   * instance method takes the receiver as its first parameter, and a bridge to a constructor
   * returns the new object.
   */
  String descriptor() {
    if (opcode == Opcodes.NEW) {
      return target.getDesc().replace(")V", ")L" + target.getOwner() + ";");
    }
    return opcode == Opcodes.INVOKESTATIC || isSuper()
        ? target.getDesc()
        : "("
            + Type.getObjectType(target.getOwner()).getDescriptor()
            + target.getDesc().substring(1);
  }

  Handle handle(boolean isInterface) {
    int tag = isSuper() ? Opcodes.H_INVOKESPECIAL : Opcodes.H_INVOKESTATIC;
    return new Handle(tag, owner, name, descriptor(), isInterface);
  }

  void write(ClassVisitor writer) {
    int access = Opcodes.ACC_PRIVATE | Opcodes.ACC_SYNTHETIC | (isSuper() ? 0 : Opcodes.ACC_STATIC);
    MethodVisitor code = writer.visitMethod(access, name, descriptor(), null, null);
    Type[] types =
        Type.getArgumentTypes((isSuper() ? "(L" + owner + ";" : "(") + descriptor().substring(1));
    int arraySlot = 0; // the first local variable slot after the parameters
    for (Type type : types) {
      arraySlot += type.getSize();
    }
    Label call = new Label();
    Label called = new Label();
    Label failed = new Label();
    Type result = Type.getReturnType(descriptor());
    code.visitCode();
    code.visitTryCatchBlock(call, called, failed, null);
    storeArguments(code, types, arraySlot);
    probe(code, "before", "(" + ARRAY + "I)Z", arraySlot);
    code.visitJumpInsn(Opcodes.IFEQ, call);
    if (result.getSort() != Type.VOID) {
      Instructions.probe(code, "result", "()Ljava/lang/Object;");
      Instructions.unbox(code, result);
    }
    code.visitInsn(result.getOpcode(Opcodes.IRETURN));
    code.visitLabel(call);
    code.visitFrame(Opcodes.F_APPEND, 1, new Object[] {ARRAY}, 0, null);
    if (opcode == Opcodes.NEW) {
      code.visitTypeInsn(Opcodes.NEW, target.getOwner());
      code.visitInsn(Opcodes.DUP);
    }
    pushArguments(code, types, arraySlot);
    int invoke = opcode == Opcodes.NEW ? Opcodes.INVOKESPECIAL : opcode;
    code.visitMethodInsn(
        invoke, target.getOwner(), target.getName(), target.getDesc(), target.isInterface());
    code.visitLabel(called);
    pushBoxedResult(code, result);
    probe(code, "after", "(Ljava/lang/Object;" + ARRAY + "I)V", arraySlot);
    code.visitInsn(result.getOpcode(Opcodes.IRETURN));
    code.visitLabel(failed);
    code.visitFrame(Opcodes.F_SAME1, 0, null, 1, new Object[] {"java/lang/Throwable"});
    probe(code, "failed", "(" + ARRAY + "I)V", arraySlot);
    code.visitInsn(Opcodes.ATHROW);
    code.visitMaxs(0, 0);
    code.visitEnd();
  }

  private void probe(MethodVisitor code, String probe, String descriptor, int arraySlot) {
    code.visitVarInsn(Opcodes.ALOAD, arraySlot);
    Instructions.push(code, site);
    Instructions.probe(code, probe, descriptor);
  }

  private static void pushBoxedResult(MethodVisitor code, Type result) {
    if (result.getSort() == Type.VOID) {
      code.visitInsn(Opcodes.ACONST_NULL);
    } else {
      code.visitInsn(result.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP);
      Instructions.box(code, result);
    }
  }

  /** Emits code that boxes the arguments into a new array and stores it in {@code arraySlot}. */
  private static void storeArguments(MethodVisitor code, Type[] types, int arraySlot) {
    Instructions.push(code, types.length);
    code.visitTypeInsn(Opcodes.ANEWARRAY, "java/lang/Object");
    int slot = 0;
    for (int i = 0; i < types.length; i++) {
      code.visitInsn(Opcodes.DUP);
      Instructions.push(code, i);
      code.visitVarInsn(types[i].getOpcode(Opcodes.ILOAD), slot);
      Instructions.box(code, types[i]);
      code.visitInsn(Opcodes.AASTORE);
      slot += types[i].getSize();
    }
    code.visitVarInsn(Opcodes.ASTORE, arraySlot);
  }

  /**
   * Emits code that pushes the call's arguments. Objects are loaded from the array in {@code
   * arraySlot}, because the {@link Observer} may have replaced callbacks there.
   */
  private static void pushArguments(MethodVisitor code, Type[] types, int arraySlot) {
    int slot = 0;
    for (int i = 0; i < types.length; i++) {
      if (Instructions.isReference(types[i])) {
        code.visitVarInsn(Opcodes.ALOAD, arraySlot);
        Instructions.push(code, i);
        code.visitInsn(Opcodes.AALOAD);
        code.visitTypeInsn(Opcodes.CHECKCAST, types[i].getInternalName());
      } else {
        code.visitVarInsn(types[i].getOpcode(Opcodes.ILOAD), slot);
      }
      slot += types[i].getSize();
    }
  }
}
