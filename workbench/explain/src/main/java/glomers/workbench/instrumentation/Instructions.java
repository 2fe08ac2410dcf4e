package glomers.workbench.instrumentation;

import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Emits short bytecode sequences for the rewriter. */
final class Instructions {
  private static final String PROBE = Type.getInternalName(Probe.class);

  private Instructions() {}

  static void probe(MethodVisitor code, String name, String descriptor) {
    code.visitMethodInsn(Opcodes.INVOKESTATIC, PROBE, name, descriptor, false);
  }

  static void push(MethodVisitor code, int number) {
    code.visitLdcInsn(number);
  }

  static boolean isReference(Type type) {
    return type.getSort() == Type.OBJECT || type.getSort() == Type.ARRAY;
  }

  /** Emits code that boxes the value on top of the stack, if it is a primitive. */
  static void box(MethodVisitor code, Type type) {
    if (!isReference(type)) {
      String box = boxOf(type);
      String descriptor = "(" + type.getDescriptor() + ")L" + box + ";";
      code.visitMethodInsn(Opcodes.INVOKESTATIC, box, "valueOf", descriptor, false);
    }
  }

  /** Emits code that casts or unboxes the object on top of the stack to {@code type}. */
  static void unbox(MethodVisitor code, Type type) {
    if (isReference(type)) {
      code.visitTypeInsn(Opcodes.CHECKCAST, type.getInternalName());
    } else {
      code.visitTypeInsn(Opcodes.CHECKCAST, boxOf(type));
      code.visitMethodInsn(
          Opcodes.INVOKEVIRTUAL,
          boxOf(type),
          type.getClassName() + "Value",
          "()" + type.getDescriptor(),
          false);
    }
  }

  /** Emits code that turns the stack {@code owner, value} into {@code owner, value, owner}. */
  static void loadOwner(MethodVisitor code, boolean isWide) {
    if (isWide) {
      code.visitInsn(Opcodes.DUP2_X1);
      code.visitInsn(Opcodes.POP2);
      code.visitInsn(Opcodes.DUP_X2);
    } else {
      code.visitInsn(Opcodes.DUP2);
      code.visitInsn(Opcodes.POP);
    }
  }

  /** Emits code that reports the array and index on top of the stack, without consuming them. */
  static void probeElement(MethodVisitor code, int site) {
    code.visitInsn(Opcodes.DUP2);
    push(code, site);
    probe(code, "element", "(Ljava/lang/Object;II)V");
  }

  /** Emits code that reports an array store to {@link Probe}, without consuming the operands. */
  static void probeElementStore(MethodVisitor code, boolean isWide, int site) {
    if (isWide) {
      code.visitInsn(Opcodes.DUP2_X2);
      code.visitInsn(Opcodes.POP2);
    } else {
      code.visitInsn(Opcodes.DUP_X2);
      code.visitInsn(Opcodes.POP);
    }
    probeElement(code, site);
    code.visitInsn(isWide ? Opcodes.DUP2_X2 : Opcodes.DUP2_X1);
    code.visitInsn(Opcodes.POP2);
  }

  private static String boxOf(Type type) {
    return switch (type.getSort()) {
      case Type.BOOLEAN -> "java/lang/Boolean";
      case Type.CHAR -> "java/lang/Character";
      case Type.BYTE -> "java/lang/Byte";
      case Type.SHORT -> "java/lang/Short";
      case Type.INT -> "java/lang/Integer";
      case Type.LONG -> "java/lang/Long";
      case Type.FLOAT -> "java/lang/Float";
      default -> "java/lang/Double";
    };
  }
}
