package glomers.workbench.guard;

import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites a program so that its static initializers can run once per node. Each initializer
 * becomes an ordinary method. On the first use of a class, a generated <i>check method</i> sets a
 * static flag and calls the initializer. {@link Statics} gives each node its own copy of the flag.
 *
 * <p>Interfaces, synthetic classes and enums (whose constants can't be created twice) are still
 * initialized only once. The rewriting only approximates the JVM's behaviour, so a run with one
 * class loader per node remains authoritative.
 */
public final class RepeatableInitializers {
  // The method name given to each static initializer. It is a keyword, to avoid name clashes.
  private static final String INITIALIZER = "static";
  private static final String HAS_RUN = "$initialized";
  private static final String CHECK = "initialize" + ProgramFrames.ADDED;
  private static final int ADDED_MEMBER_FLAGS =
      Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
  private static final int UNREPEATABLE_FLAGS =
      Opcodes.ACC_ENUM | Opcodes.ACC_INTERFACE | Opcodes.ACC_SYNTHETIC;

  /** Matches uses of reflection, which could skip an initializer or expose generated members. */
  private static final Pattern REFLECTION =
      Pattern.compile(
          "java/lang/reflect/|java/io/Object(In|Out)put|findStatic|ensureInitialized"
              // Matches the descriptors of Class.forName.
              + "|\\(Ljava/lang/(Module;Ljava/lang/)?String;[\\w/;]*\\)Ljava/lang/Class;");

  private final Map<String, ClassReader> classes = new LinkedHashMap<>();
  // Maps the qualified name of each static field to its access flags.
  private final Map<String, Integer> staticFields = new LinkedHashMap<>();
  private final Set<String> withInitializer = new LinkedHashSet<>();
  // Classes with a static initializer or a non-final static field.
  private final Set<String> stateful = new LinkedHashSet<>();
  private final boolean canRewrite; // false if the program may use reflection

  public RepeatableInitializers(Collection<byte[]> classFiles) {
    classFiles.stream()
        .map(ClassReader::new)
        .forEach(reader -> classes.put(reader.getClassName(), reader));
    classes.forEach(
        (name, reader) -> reader.accept(new StaticsScanner(name), ClassReader.SKIP_CODE));
    canRewrite =
        classFiles.stream()
            .noneMatch(
                file -> REFLECTION.matcher(new String(file, StandardCharsets.ISO_8859_1)).find());
  }

  /** Whether the class can be reset to its uninitialized state by clearing its static fields. */
  public boolean canReset(Class<?> type) {
    return canRewrite && isOrdinary(Type.getInternalName(type));
  }

  /** Whether a static field is final in the program's source. */
  public boolean isFinal(Field field) {
    String owner = Type.getInternalName(field.getDeclaringClass());
    return (staticFields.get(owner + "." + field.getName()) & Opcodes.ACC_FINAL) != 0;
  }

  /** Initializes a class for the running node, unless it is already initialized. */
  public void initialize(Class<?> type) {
    try {
      Class.forName(type.getName(), true, type.getClassLoader());
      if (isRepeated(Type.getInternalName(type))) {
        type.getDeclaredMethod(CHECK).invoke(null);
      }
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  /** Returns a rewritten copy of one of the program's class files, preserving line numbers. */
  public byte[] in(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new ClassRewriter(writer, reader.getClassName()), 0);
    return writer.toByteArray();
  }

  private boolean isOrdinary(String type) {
    return classes.containsKey(type) && (classes.get(type).getAccess() & UNREPEATABLE_FLAGS) == 0;
  }

  private boolean isRepeated(String type) {
    return canRewrite && isOrdinary(type) && stateful.contains(type);
  }

  /** Finds the static fields and the initializer of a class. */
  private final class StaticsScanner extends ClassVisitor {
    private final String type;

    StaticsScanner(String type) {
      super(Opcodes.ASM9);
      this.type = type;
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String descriptor, String signature, Object constant) {
      if ((access & Opcodes.ACC_STATIC) != 0) {
        staticFields.put(type + "." + name, access);
      }
      if ((access & (Opcodes.ACC_STATIC | Opcodes.ACC_FINAL)) == Opcodes.ACC_STATIC) {
        stateful.add(type);
      }
      return null;
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String descriptor, String signature, String[] exceptions) {
      if (name.equals("<clinit>")) {
        withInitializer.add(type);
        stateful.add(type);
      }
      return null;
    }
  }

  private final class ClassRewriter extends ClassVisitor {
    private final String type;

    ClassRewriter(ClassVisitor writer, String type) {
      super(Opcodes.ASM9, writer);
      this.type = type;
    }

    /** Makes the class public if necessary, so that other packages can call its check method. */
    @Override
    public void visit(
        int version,
        int access,
        String name,
        String signature,
        String superName,
        String[] interfaces) {
      int visibility = isRepeated(type) ? Opcodes.ACC_PUBLIC : 0;
      super.visit(version, access | visibility, name, signature, superName, interfaces);
    }

    @Override
    public FieldVisitor visitField(
        int access, String name, String descriptor, String signature, Object constant) {
      boolean isReassigned =
          isRepeated(type) && (access & Opcodes.ACC_STATIC) != 0 && constant == null;
      return super.visitField(
          isReassigned ? access & ~Opcodes.ACC_FINAL : access,
          name,
          descriptor,
          signature,
          constant);
    }

    @Override
    public MethodVisitor visitMethod(
        int access, String name, String methodDescriptor, String signature, String[] exceptions) {
      boolean isMoved = isRepeated(type) && name.equals("<clinit>");
      MethodVisitor code =
          super.visitMethod(
              isMoved ? ADDED_MEMBER_FLAGS : access,
              isMoved ? INITIALIZER : name,
              methodDescriptor,
              signature,
              exceptions);
      return new MethodVisitor(Opcodes.ASM9, code) {
        @Override
        public void visitCode() {
          super.visitCode();
          if (name.equals("<init>") || (access & Opcodes.ACC_STATIC) != 0) {
            emitCheckCall(code, type);
          }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
          String declaring = owner;
          while (classes.containsKey(declaring)
              && !staticFields.containsKey(declaring + "." + field)) {
            declaring = classes.get(declaring).getSuperName();
          }
          if (opcode <= Opcodes.PUTSTATIC && !declaring.equals(type)) {
            emitCheckCall(code, declaring);
          }
          super.visitFieldInsn(opcode, owner, field, descriptor);
        }
      };
    }

    @Override
    public void visitEnd() {
      if (isRepeated(type)) {
        super.visitField(ADDED_MEMBER_FLAGS, HAS_RUN, "Z", null, null).visitEnd();
        writeCheckMethod(super.visitMethod(ADDED_MEMBER_FLAGS, CHECK, "()V", null, null));
      }
      super.visitEnd();
    }

    private void writeCheckMethod(MethodVisitor code) {
      Label end = new Label();
      code.visitCode();
      code.visitFieldInsn(Opcodes.GETSTATIC, type, HAS_RUN, "Z");
      code.visitJumpInsn(Opcodes.IFNE, end);
      code.visitInsn(Opcodes.ICONST_1);
      code.visitFieldInsn(Opcodes.PUTSTATIC, type, HAS_RUN, "Z");
      emitCheckCall(code, classes.get(type).getSuperName());
      if (withInitializer.contains(type)) {
        code.visitLdcInsn(new Handle(Opcodes.H_INVOKESTATIC, type, INITIALIZER, "()V", false));
        code.visitMethodInsn(
            Opcodes.INVOKESTATIC,
            Type.getInternalName(ProgramHooks.class),
            "initialize",
            "(Ljava/lang/invoke/MethodHandle;)V",
            false);
      }
      code.visitLabel(end);
      code.visitFrame(Opcodes.F_SAME, 0, null, 0, null);
      code.visitInsn(Opcodes.RETURN);
      code.visitMaxs(1, 0);
      code.visitEnd();
    }

    /** Emits a call that initializes the given class for the running node, if necessary. */
    private void emitCheckCall(MethodVisitor code, String used) {
      if (isRepeated(used)) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, used, CHECK, "()V", false);
      } else if (isOrdinary(used)) {
        emitCheckCall(code, classes.get(used).getSuperName());
      }
    }
  }
}
