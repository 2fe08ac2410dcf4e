package glomers.workbench.trace;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Rewrites a program so that it reports to {@link Flow} what the race check has no use for: its
 * methods, their parameters, and its conditions. It adds no jumps, so stack frames stay as they
 * are.
 */
final class FlowProbes {
  private static final String FLOW = Type.getInternalName(Flow.class);

  private final List<Point> points = new ArrayList<>();

  /**
   * A method of the program.
   *
   * @param name for the method of a {@code Runnable}, that of its class
   * @param variables the first name of each slot
   */
  record Method(String name, boolean isVoid, Map<Integer, String> variables) {
    boolean isLambda() {
      return name.startsWith("lambda$");
    }
  }

  /**
   * A method's start, a return, or a conditional jump.
   *
   * @param isOfLoop whether it asks an iterator for more
   */
  record Point(int id, Method method, Place place, boolean isOfLoop) {}

  /** The points of all classes so far, in the order of their ids. */
  List<Point> points() {
    return points;
  }

  byte[] rewrite(byte[] classFile) {
    ClassReader reader = new ClassReader(classFile);
    String type = reader.getClassName().replaceAll(".*[/$]", ""); // a number if it is anonymous
    ClassWriter writer = new ClassWriter(reader, ClassWriter.COMPUTE_MAXS);
    reader.accept(
        new ClassVisitor(Opcodes.ASM9, writer) {
          private String file = "";

          @Override
          public void visitSource(String source, String debug) {
            file = source;
            super.visitSource(source, debug);
          }

          @Override
          public MethodVisitor visitMethod(
              int access, String name, String descriptor, String signature, String[] exceptions) {
            MethodVisitor code = super.visitMethod(access, name, descriptor, signature, exceptions);
            Method method =
                new Method(
                    name.equals("run") && type.matches("\\D.*") ? type : name,
                    descriptor.endsWith(")V"),
                    new LinkedHashMap<>());
            Probed probed = new Probed(code, method, file);
            probed.owner = Type.getObjectType(reader.getClassName());
            if ((access & Opcodes.ACC_STATIC) == 0) {
              probed.parameters.add(probed.owner);
            }
            probed.parameters.addAll(List.of(Type.getArgumentTypes(descriptor)));
            return probed;
          }
        },
        0);
    return writer.toByteArray();
  }

  private final class Probed extends MethodVisitor {
    private final Method method;
    private final String file;
    private final List<Type> parameters = new ArrayList<>();
    private Type owner;
    private int line;
    private boolean askedIterator;

    Probed(MethodVisitor code, Method method, String file) {
      super(Opcodes.ASM9, code);
      this.method = method;
      this.file = file;
    }

    @Override
    public void visitCode() {
      super.visitCode();
      super.visitLdcInsn(owner);
      report("enters", "(Ljava/lang/Class;I)V");
      int slot = 0;
      for (Type type : parameters) {
        if (type.getSort() >= Type.ARRAY && !method.name().equals("<init>")) {
          super.visitVarInsn(Opcodes.ALOAD, slot);
          super.visitLdcInsn(slot);
          report("parameter", "(Ljava/lang/Object;II)V");
        }
        slot += type.getSize();
      }
    }

    @Override
    public void visitLineNumber(int number, Label start) {
      line = number;
      super.visitLineNumber(number, start);
    }

    @Override
    public void visitLocalVariable(
        String name, String descriptor, String signature, Label start, Label end, int slot) {
      method.variables().putIfAbsent(slot, name);
      super.visitLocalVariable(name, descriptor, signature, start, end, slot);
    }

    @Override
    public void visitInsn(int opcode) {
      if (opcode == Opcodes.RETURN) {
        report("returns", "(I)V");
      }
      super.visitInsn(opcode);
    }

    @Override
    public void visitMethodInsn(
        int opcode, String of, String name, String descriptor, boolean isInterface) {
      askedIterator = name.equals("hasNext");
      super.visitMethodInsn(opcode, of, name, descriptor, isInterface);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
      if (opcode == Opcodes.GOTO) {
        super.visitJumpInsn(opcode, label);
        return;
      }
      if (opcode <= Opcodes.IFLE || opcode >= Opcodes.IFNULL) { // these have only one operand
        super.visitInsn(opcode <= Opcodes.IFLE ? Opcodes.ICONST_0 : Opcodes.ACONST_NULL);
      }
      String operands = opcode <= Opcodes.IF_ICMPLE ? "II" : "Ljava/lang/Object;".repeat(2);
      super.visitLdcInsn(opcode);
      report("jumps", "(" + operands + "II)Z");
      super.visitJumpInsn(Opcodes.IFNE, label);
      askedIterator = false;
    }

    private void report(String probe, String descriptor) {
      super.visitLdcInsn(points.size());
      super.visitMethodInsn(Opcodes.INVOKESTATIC, FLOW, probe, descriptor, false);
      points.add(new Point(points.size(), method, new Place(file, line), askedIterator));
    }
  }
}
