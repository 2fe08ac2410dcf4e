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
 * Rewrites a program so that each node can initialize its classes again. A static initializer
 * becomes a method, which runs at the first use of its class, as in the JVM. A static field says
 * whether it has run, so {@link Statics} exchanges that with the other fields. Enums, interfaces
 * and javac's own classes stay initialized: nobody can make an enum's constants twice. This only
 * approximates the JVM, so a class loader for each node has the last word.
 */
public final class RepeatableInitializers {
  private static final String INITIALIZER = "static"; // a keyword, so no method has this name
  private static final String HAS_RUN = "$initialized";
  private static final String CHECK = "initialize" + ProgramFrames.ADDED;
  private static final int ADDED = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;
  private static final int ONCE = Opcodes.ACC_ENUM | Opcodes.ACC_INTERFACE | Opcodes.ACC_SYNTHETIC;

  /** Names in a class file whose code can use a class without the check, or see the rewriting. */
  private static final Pattern REFLECTION =
      Pattern.compile(
          "java/lang/reflect/|java/io/Object(In|Out)put|findStatic|ensureInitialized"
              + "|\\(Ljava/lang/(Module;Ljava/lang/)?String;[\\w/;]*\\)Ljava/lang/Class;"); // forName

  private final Map<String, ClassReader> classes = new LinkedHashMap<>();
  private final Map<String, Integer> fields = new LinkedHashMap<>(); // static ones, to their flags
  private final Set<String> initialized = new LinkedHashSet<>(); // the classes with an initializer
  private final Set<String> stateful = new LinkedHashSet<>(); // those, and any with a variable
  private final boolean isFaithful; // otherwise no class is changed

  public RepeatableInitializers(Collection<byte[]> classFiles) {
    classFiles.stream().map(ClassReader::new).forEach(one -> classes.put(one.getClassName(), one));
    classes.forEach((name, one) -> one.accept(new Survey(name), ClassReader.SKIP_CODE));
    isFaithful =
        classFiles.stream()
            .noneMatch(
                file -> REFLECTION.matcher(new String(file, StandardCharsets.ISO_8859_1)).find());
  }

  /** Whether a rewritten class is as new once its static fields are cleared. */
  public boolean canReset(Class<?> type) {
    return isFaithful && isOrdinary(Type.getInternalName(type));
  }

  /** Whether a static field is final in the program's source. */
  public boolean isFinal(Field field) {
    String owner = Type.getInternalName(field.getDeclaringClass());
    return (fields.get(owner + "." + field.getName()) & Opcodes.ACC_FINAL) != 0;
  }

  /** Initializes a class for the running node, unless that has happened. */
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

  /** One of the classes, rewritten. Line numbers stay as they are. */
  public byte[] in(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    ClassWriter writer = new ClassWriter(reader, 0);
    reader.accept(new Rewriting(writer, reader.getClassName()), 0);
    return writer.toByteArray();
  }

  private boolean isOrdinary(String type) {
    return classes.containsKey(type) && (classes.get(type).getAccess() & ONCE) == 0;
  }

  private boolean isRepeated(String type) {
    return isFaithful && isOrdinary(type) && stateful.contains(type);
  }

  /** Finds the static fields and the initializer of a class. */
  private final class Survey extends ClassVisitor {
    private final String type;

    Survey(String type) {
      super(Opcodes.ASM9);
      this.type = type;
    }

    @Override
    public FieldVisitor visitField(int access, String name, String of, String generic, Object is) {
      if ((access & Opcodes.ACC_STATIC) != 0) {
        fields.put(type + "." + name, access);
      }
      if ((access & (Opcodes.ACC_STATIC | Opcodes.ACC_FINAL)) == Opcodes.ACC_STATIC) {
        stateful.add(type);
      }
      return null;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String of, String all, String[] ex) {
      if (name.equals("<clinit>")) {
        initialized.add(type);
        stateful.add(type);
      }
      return null;
    }
  }

  private final class Rewriting extends ClassVisitor {
    private final String type;

    Rewriting(ClassVisitor writer, String type) {
      super(Opcodes.ASM9, writer);
      this.type = type;
    }

    /** A class in any package may have to check it. */
    @Override
    public void visit(int version, int access, String name, String all, String up, String[] also) {
      int open = isRepeated(type) ? Opcodes.ACC_PUBLIC : 0;
      super.visit(version, access | open, name, all, up, also);
    }

    @Override
    public FieldVisitor visitField(int access, String name, String of, String generic, Object is) {
      boolean isSet = isRepeated(type) && (access & Opcodes.ACC_STATIC) != 0 && is == null;
      return super.visitField(isSet ? access & ~Opcodes.ACC_FINAL : access, name, of, generic, is);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String of, String all, String[] ex) {
      boolean isMoved = isRepeated(type) && name.equals("<clinit>");
      MethodVisitor code =
          super.visitMethod(isMoved ? ADDED : access, isMoved ? INITIALIZER : name, of, all, ex);
      return new MethodVisitor(Opcodes.ASM9, code) {
        @Override
        public void visitCode() {
          super.visitCode();
          if (name.equals("<init>") || (access & Opcodes.ACC_STATIC) != 0) {
            check(code, type);
          }
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
          String declaring = owner;
          while (classes.containsKey(declaring) && !fields.containsKey(declaring + "." + field)) {
            declaring = classes.get(declaring).getSuperName();
          }
          if (opcode <= Opcodes.PUTSTATIC && !declaring.equals(type)) {
            check(code, declaring);
          }
          super.visitFieldInsn(opcode, owner, field, descriptor);
        }
      };
    }

    @Override
    public void visitEnd() {
      if (isRepeated(type)) {
        super.visitField(ADDED, HAS_RUN, "Z", null, null).visitEnd();
        addCheck(super.visitMethod(ADDED, CHECK, "()V", null, null));
      }
      super.visitEnd();
    }

    private void addCheck(MethodVisitor code) {
      Label end = new Label();
      code.visitCode();
      code.visitFieldInsn(Opcodes.GETSTATIC, type, HAS_RUN, "Z");
      code.visitJumpInsn(Opcodes.IFNE, end);
      code.visitInsn(Opcodes.ICONST_1);
      code.visitFieldInsn(Opcodes.PUTSTATIC, type, HAS_RUN, "Z");
      check(code, classes.get(type).getSuperName());
      if (initialized.contains(type)) {
        code.visitLdcInsn(new Handle(Opcodes.H_INVOKESTATIC, type, INITIALIZER, "()V", false));
        code.visitMethodInsn(
            Opcodes.INVOKESTATIC,
            Type.getInternalName(ProgramGuard.class),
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

    /** Adds the check of a class; if it has none, that of the class above it. */
    private void check(MethodVisitor code, String used) {
      if (isRepeated(used)) {
        code.visitMethodInsn(Opcodes.INVOKESTATIC, used, CHECK, "()V", false);
      } else if (isOrdinary(used)) {
        check(code, classes.get(used).getSuperName());
      }
    }
  }
}
