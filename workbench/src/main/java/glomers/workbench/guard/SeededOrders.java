package glomers.workbench.guard;

import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites a program so that it uses {@link Orders}. Line numbers stay as they are. */
public final class SeededOrders {
  private static final String OBJECT = "java/lang/Object";
  private static final String ORDERS = Type.getInternalName(Orders.class);
  private static final String IDENTITY = Type.getInternalName(Orders.Identity.class);

  /** The JDK's static methods, and those of {@link Orders} that replace them. */
  private static final Map<String, String> REPLACED =
      Map.of(
          "java/util/Set.of", "setOf",
          "java/util/Set.copyOf", "setCopyOf",
          "java/util/Map.of", "mapOf",
          "java/util/Map.ofEntries", "mapOfEntries",
          "java/util/Map.copyOf", "mapCopyOf",
          "java/util/stream/Collectors.toUnmodifiableSet", "toUnmodifiableSet",
          "java/util/stream/Collectors.toUnmodifiableMap", "toUnmodifiableMap",
          "java/lang/System.identityHashCode", "identityHashCode");

  private SeededOrders() {}

  /** The same class with these calls. */
  public static byte[] in(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public void visit(
              int version, int access, String name, String signature, String above, String[] also) {
            boolean isClass = (access & Opcodes.ACC_INTERFACE) == 0;
            super.visit(version, access, name, signature, isClass ? made(above) : above, also);
          }

          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return new Calls(super.visitMethod(access, name, descriptor, signature, exceptions));
          }
        },
        0);
    return writer.toByteArray();
  }

  private static String made(String type) {
    return type.equals(OBJECT) ? IDENTITY : type;
  }

  /** The number of elements, or of keys and values, that a call of {@code of} lists; or else -1. */
  private static int listed(String name, String descriptor) {
    return name.equals("of") && !descriptor.startsWith("([")
        ? Type.getArgumentTypes(descriptor).length
        : -1;
  }

  private static final class Calls extends MethodVisitor {
    Calls(MethodVisitor method) {
      super(Opcodes.ASM9, method);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? made(type) : type);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      String other = REPLACED.get(owner + "." + name);
      int listed = listed(name, descriptor);
      if (other == null || listed == 0 || listed == 1) { // these have only one order
        String of = name.equals("<init>") ? made(owner) : owner;
        super.visitMethodInsn(opcode, of, name, descriptor, isInterface);
      } else if (listed > 0) {
        pack(listed);
        String ofArray = "([L" + OBJECT + ";)" + Type.getReturnType(descriptor);
        super.visitMethodInsn(opcode, ORDERS, other, ofArray, false);
      } else {
        super.visitMethodInsn(opcode, ORDERS, other, descriptor, false);
      }
    }

    /** A reference such as {@code Set::copyOf} calls a method, too. */
    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      Object[] changed = arguments.clone();
      for (int i = 0; i < changed.length; i++) {
        if (changed[i] instanceof Handle to) {
          changed[i] = replaced(to);
        }
      }
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      super.visitMaxs(maxStack + 3, maxLocals);
    }

    private static Handle replaced(Handle to) {
      if (to.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
        return new Handle(to.getTag(), made(to.getOwner()), to.getName(), to.getDesc(), false);
      }
      String other = REPLACED.get(to.getOwner() + "." + to.getName());
      int listed = listed(to.getName(), to.getDesc());
      return other != null && (listed < 0 || (listed == 2 && other.equals("setOf")))
          ? new Handle(to.getTag(), ORDERS, other, to.getDesc(), false)
          : to;
    }

    /** Replaces the arguments on the stack with an array of them. */
    private void pack(int arguments) {
      super.visitIntInsn(Opcodes.BIPUSH, arguments);
      super.visitTypeInsn(Opcodes.ANEWARRAY, OBJECT);
      for (int i = arguments - 1; i >= 0; i--) {
        super.visitInsn(Opcodes.DUP_X1);
        super.visitInsn(Opcodes.SWAP);
        super.visitIntInsn(Opcodes.BIPUSH, i);
        super.visitInsn(Opcodes.SWAP);
        super.visitInsn(Opcodes.AASTORE);
      }
    }
  }
}
