package glomers.workbench.guard;

import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Rewrites a program so that it uses {@link Orders}. Line numbers are preserved. */
public final class SeededOrders {
  private static final String OBJECT = "java/lang/Object";
  private static final String ORDERS = Type.getInternalName(Orders.class);
  private static final String IDENTITY = Type.getInternalName(Orders.Identity.class);

  /** Maps static JDK methods to the names of their replacements in {@link Orders}. */
  private static final Map<String, String> REPLACEMENTS =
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

  /** Returns a copy of the class file, rewritten to use {@link Orders}. */
  public static byte[] in(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          @Override
          public void visit(
              int version,
              int access,
              String name,
              String signature,
              String superName,
              String[] interfaces) {
            boolean isClass = (access & Opcodes.ACC_INTERFACE) == 0;
            super.visit(
                version,
                access,
                name,
                signature,
                isClass ? replaceObjectType(superName) : superName,
                interfaces);
          }

          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            return new CallRewriter(
                super.visitMethod(access, name, descriptor, signature, exceptions));
          }
        },
        0);
    return writer.toByteArray();
  }

  private static String replaceObjectType(String type) {
    return type.equals(OBJECT) ? IDENTITY : type;
  }

  /** Returns the parameter count if the method is named "of" and is not varargs; otherwise -1. */
  private static int fixedArity(String name, String descriptor) {
    return name.equals("of") && !descriptor.startsWith("([")
        ? Type.getArgumentTypes(descriptor).length
        : -1;
  }

  private static final class CallRewriter extends MethodVisitor {
    CallRewriter(MethodVisitor method) {
      super(Opcodes.ASM9, method);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
      super.visitTypeInsn(opcode, opcode == Opcodes.NEW ? replaceObjectType(type) : type);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String owner, String name, String descriptor, boolean isInterface) {
      String replacement = REPLACEMENTS.get(owner + "." + name);
      int arity = fixedArity(name, descriptor);
      // A collection with fewer than two elements has only one order, so it needs no replacement.
      if (replacement == null || arity == 0 || arity == 1) {
        String newOwner = name.equals("<init>") ? replaceObjectType(owner) : owner;
        super.visitMethodInsn(opcode, newOwner, name, descriptor, isInterface);
      } else if (arity > 0) {
        pack(arity);
        String arrayDescriptor = "([L" + OBJECT + ";)" + Type.getReturnType(descriptor);
        super.visitMethodInsn(opcode, ORDERS, replacement, arrayDescriptor, false);
      } else {
        super.visitMethodInsn(opcode, ORDERS, replacement, descriptor, false);
      }
    }

    /** Redirects a method reference, such as {@code Set::copyOf}, if it has a replacement. */
    @Override
    public void visitInvokeDynamicInsn(
        String name, String descriptor, Handle bootstrap, Object... arguments) {
      Object[] changed = arguments.clone();
      for (int i = 0; i < changed.length; i++) {
        if (changed[i] instanceof Handle target) {
          changed[i] = replaced(target);
        }
      }
      super.visitInvokeDynamicInsn(name, descriptor, bootstrap, changed);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
      super.visitMaxs(maxStack + 3, maxLocals);
    }

    private static Handle replaced(Handle target) {
      if (target.getTag() == Opcodes.H_NEWINVOKESPECIAL) {
        return new Handle(
            target.getTag(),
            replaceObjectType(target.getOwner()),
            target.getName(),
            target.getDesc(),
            false);
      }
      String replacement = REPLACEMENTS.get(target.getOwner() + "." + target.getName());
      int arity = fixedArity(target.getName(), target.getDesc());
      return replacement != null && (arity < 0 || (arity == 2 && replacement.equals("setOf")))
          ? new Handle(target.getTag(), ORDERS, replacement, target.getDesc(), false)
          : target;
    }

    /** Emits code that pops the given number of arguments off the stack and into an array. */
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
