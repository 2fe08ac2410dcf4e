package glomers.workbench.instrumentation;

import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Inserts {@link Probe} calls into a method. It adds no jumps, so stack map frames stay valid. */
final class RewrittenMethod extends MethodVisitor {
  private static final String INITIALIZER = "<clinit>";
  private static final String CONSTRUCTOR = "<init>";
  private static final String LAMBDA_FACTORY = "java/lang/invoke/LambdaMetafactory";

  /** Matches the descriptors of constructors whose last parameter is a collection to copy. */
  private static final Pattern COPY_CONSTRUCTORS =
      Pattern.compile(
          "\\((IZ)?Ljava/util/(Collection|List|Map|Queue|Set|SortedMap|SortedSet);\\)V");

  /** The {@code LinkedHashMap} constructor that has an {@code accessOrder} parameter. */
  private static final String ORDERED_MAP = "java/util/LinkedHashMap(IFZ)V";

  private final RewrittenClass enclosingClass;
  private final String name;
  private final String displayName;
  private int line; // the current source line; 0 until one is known
  private int previousOpcode;
  private int uninitializedObjects; // counts the new objects that await their constructor call
  private boolean isThisInitialized; // false in a constructor until it calls super() or this()
  private boolean inIncrement; // true between the read and the write of an update such as x += y
  private boolean isIncrementUsed; // whether the program uses the result of x++ or x += y

  RewrittenMethod(MethodVisitor writer, RewrittenClass enclosingClass, String name) {
    super(Opcodes.ASM9, writer);
    this.enclosingClass = enclosingClass;
    this.name = name;
    displayName = enclosingClass.displayName(name);
    isThisInitialized = !name.equals(CONSTRUCTOR);
  }

  @Override
  public void visitCode() {
    super.visitCode();
    probeInitializer(true);
    probeClassUse(enclosingClass.name(), false);
  }

  @Override
  public void visitLineNumber(int number, Label start) {
    line = number;
    super.visitLineNumber(number, start);
  }

  @Override
  public void visitTypeInsn(int opcode, String type) {
    uninitializedObjects += opcode == Opcodes.NEW ? 1 : 0;
    super.visitTypeInsn(opcode, type);
    previousOpcode = opcode;
  }

  @Override
  public void visitInsn(int opcode) {
    if (opcode == Opcodes.RETURN) {
      probeInitializer(false);
    }
    if (opcode == Opcodes.MONITORENTER || opcode == Opcodes.MONITOREXIT) {
      Instructions.push(mv, addSite(AccessKind.LOCK, MethodEffects.NONE, null));
      boolean enters = opcode == Opcodes.MONITORENTER;
      Instructions.probe(mv, enters ? "enter" : "exit", "(Ljava/lang/Object;I)V");
      previousOpcode = opcode;
      return;
    } else if (opcode >= Opcodes.IALOAD && opcode <= Opcodes.SALOAD) {
      Instructions.probeElement(mv, addSite(AccessKind.READ_ELEMENT, MethodEffects.NONE, null));
    } else if (opcode >= Opcodes.IASTORE && opcode <= Opcodes.SASTORE) {
      boolean isWide = opcode == Opcodes.LASTORE || opcode == Opcodes.DASTORE;
      Instructions.probeElementStore(
          mv, isWide, addSite(AccessKind.WRITE_ELEMENT, MethodEffects.NONE, null));
    }
    isIncrementUsed |= opcode == Opcodes.DUP_X1 || opcode == Opcodes.DUP2_X1;
    super.visitInsn(opcode);
    previousOpcode = opcode;
  }

  @Override
  public void visitVarInsn(int opcode, int variable) {
    super.visitVarInsn(opcode, variable);
    previousOpcode = opcode;
  }

  @Override
  public void visitFieldInsn(int opcode, String owner, String field, String descriptor) {
    probeClassUse(owner, false);
    Optional<Field> programField = enclosingClass.classes.findField(owner, field);
    // The JVM does not let a constructor pass its object to a probe until it has called super().
    boolean isEarlyWrite =
        !isThisInitialized && opcode == Opcodes.PUTFIELD && owner.equals(enclosingClass.name());
    if (programField.isEmpty() || isEarlyWrite) {
      super.visitFieldInsn(opcode, owner, field, descriptor);
    } else if (opcode == Opcodes.PUTFIELD || opcode == Opcodes.PUTSTATIC) {
      write(opcode, programField.get(), owner, descriptor);
    } else {
      read(opcode, programField.get(), owner, descriptor);
    }
    if (opcode == Opcodes.GETSTATIC || opcode == Opcodes.PUTSTATIC) {
      probeClassUse(owner, false); // another thread may have initialized it during the probe above
    }
    previousOpcode = opcode;
  }

  /** Whether no other thread can write the field while this method accesses it. */
  private boolean needsNoProbe(Field field) {
    return field.isFinal()
        || (name.equals(INITIALIZER)
            && field.isStatic()
            && field.owner().equals(enclosingClass.name()));
  }

  private void read(int opcode, Field field, String owner, String descriptor) {
    if (needsNoProbe(field)) {
      super.visitFieldInsn(opcode, owner, field.name(), descriptor);
      return;
    }
    // The compiler emits DUP, GETFIELD for x++ and x += y, so this pair starts an increment.
    boolean startsIncrement =
        opcode == Opcodes.GETFIELD && previousOpcode == Opcodes.DUP && !field.isVolatile();
    inIncrement |= startsIncrement;
    isIncrementUsed &= !startsIncrement;
    int site =
        addSite(
            startsIncrement ? AccessKind.READ_TO_INCREMENT : AccessKind.READ,
            MethodEffects.NONE,
            field);
    if (opcode == Opcodes.GETSTATIC) {
      super.visitLdcInsn(Type.getObjectType(field.owner()));
    } else {
      super.visitInsn(Opcodes.DUP);
    }
    Instructions.push(mv, site);
    Instructions.probe(mv, "read", "(Ljava/lang/Object;I)V");
    super.visitFieldInsn(opcode, owner, field.name(), descriptor);
    Type type = Type.getType(descriptor);
    Instructions.box(mv, type);
    Instructions.push(mv, site);
    Instructions.probe(mv, "value", "(Ljava/lang/Object;I)Ljava/lang/Object;");
    Instructions.unbox(mv, type);
  }

  private void write(int opcode, Field field, String owner, String descriptor) {
    Type type = Type.getType(descriptor);
    if (Instructions.isReference(type)) {
      super.visitInsn(Opcodes.DUP);
      Instructions.push(mv, addSite(AccessKind.WRITE, MethodEffects.NONE, field));
      Instructions.probe(mv, "name", "(Ljava/lang/Object;I)V");
    }
    if (!needsNoProbe(field)) {
      if (opcode == Opcodes.PUTSTATIC) {
        super.visitLdcInsn(Type.getObjectType(field.owner()));
        super.visitFieldInsn(Opcodes.GETSTATIC, owner, field.name(), descriptor);
      } else {
        Instructions.loadOwner(mv, type.getSize() == 2);
        super.visitInsn(Opcodes.DUP);
        super.visitFieldInsn(Opcodes.GETFIELD, owner, field.name(), descriptor);
      }
      Instructions.box(mv, type);
      Instructions.push(mv, addSite(nextWriteKind(), MethodEffects.NONE, field));
      if (name.equals(CONSTRUCTOR) && isThisInitialized) {
        super.visitVarInsn(Opcodes.ALOAD, 0);
        Instructions.push(mv, addSite(AccessKind.INITIALIZE, MethodEffects.NONE, field));
        Instructions.probe(
            mv, "write", "(Ljava/lang/Object;Ljava/lang/Object;ILjava/lang/Object;I)V");
      } else {
        Instructions.probe(mv, "write", "(Ljava/lang/Object;Ljava/lang/Object;I)V");
      }
    }
    super.visitFieldInsn(opcode, owner, field.name(), descriptor);
  }

  private AccessKind nextWriteKind() {
    AccessKind access = AccessKind.WRITE;
    if (inIncrement) {
      access = isIncrementUsed ? AccessKind.INCREMENT_AND_USE : AccessKind.INCREMENT;
    }
    inIncrement = false;
    return access;
  }

  @Override
  public void visitMethodInsn(
      int opcode, String owner, String method, String descriptor, boolean isInterface) {
    previousOpcode = opcode;
    if (method.equals(CONSTRUCTOR)) {
      construct(opcode, owner, descriptor);
      return;
    }
    Handle called = new Handle(Opcodes.H_INVOKESTATIC, owner, method, descriptor, isInterface);
    Optional<Handle> bridge = bridge(opcode, called);
    if (bridge.isPresent()) {
      called = bridge.get();
      super.visitMethodInsn(
          opcode == Opcodes.INVOKESPECIAL ? opcode : Opcodes.INVOKESTATIC,
          called.getOwner(),
          called.getName(),
          called.getDesc(),
          called.isInterface());
    } else {
      super.visitMethodInsn(opcode, owner, method, descriptor, isInterface);
    }
  }

  private boolean isCopyConstructor(String owner, String descriptor) {
    return COPY_CONSTRUCTORS.matcher(descriptor).matches()
        && !enclosingClass.classes.hasClass(owner);
  }

  private void construct(int opcode, String owner, String descriptor) {
    if (isCopyConstructor(owner, descriptor)) {
      super.visitInsn(Opcodes.DUP);
      Instructions.push(mv, addSite(AccessKind.CALL, MethodEffects.copy(owner), null));
      Instructions.probe(mv, "copy", "(Ljava/lang/Object;I)V");
    }
    boolean isOrdered = (owner + descriptor).equals(ORDERED_MAP);
    if (isOrdered) {
      super.visitInsn(Opcodes.DUP);
      Instructions.probe(mv, "order", "(Z)V");
    }
    super.visitMethodInsn(opcode, owner, CONSTRUCTOR, descriptor, false);
    boolean isThis = !isThisInitialized && uninitializedObjects == 0;
    if (isThis) {
      isThisInitialized = true;
    } else {
      uninitializedObjects--;
    }
    if (isOrdered) {
      if (isThis) {
        super.visitVarInsn(Opcodes.ALOAD, 0);
      } else {
        super.visitInsn(Opcodes.DUP);
      }
      Instructions.probe(mv, "made", "(Ljava/lang/Object;)V");
    }
  }

  /** Instruments the calls made through method references, such as {@code values::add}. */
  @Override
  public void visitInvokeDynamicInsn(
      String method, String descriptor, Handle bootstrap, Object... arguments) {
    Object[] changed = arguments.clone();
    Type[] captured = Type.getArgumentTypes(descriptor);
    if (bootstrap.getOwner().equals(LAMBDA_FACTORY) && arguments[1] instanceof Handle target) {
      int opcode = Bridge.opcode(target);
      Optional<Handle> bridge = opcode == Opcodes.NOP ? Optional.empty() : bridge(opcode, target);
      if (bridge.isPresent()) {
        changed[1] = bridge.get();
        // A bound receiver may be of a subtype, but a static method's parameter must match exactly.
        captured = Arrays.copyOf(Type.getArgumentTypes(bridge.get().getDesc()), captured.length);
      }
    }
    String factory = Type.getMethodDescriptor(Type.getReturnType(descriptor), captured);
    super.visitInvokeDynamicInsn(method, factory, bootstrap, changed);
    previousOpcode = Opcodes.INVOKEDYNAMIC;
  }

  /** Adds a {@link Bridge} for {@code target}. Returns empty if the call needs no probes. */
  private Optional<Handle> bridge(int opcode, Handle target) {
    Optional<MethodEffects> effects =
        opcode == Opcodes.NEW
            ? Optional.of(target.getOwner())
                .filter(owner -> isCopyConstructor(owner, target.getDesc()))
                .map(MethodEffects::copy)
            : enclosingClass
                .classes
                .observedOwner(target)
                .map(owner -> MethodEffects.of(target, owner, opcode));
    return effects.map(
        call -> enclosingClass.addBridge(opcode, target, addSite(AccessKind.CALL, call, null)));
  }

  private int addSite(AccessKind access, MethodEffects call, Field field) {
    return enclosingClass.addSite(line, displayName, access, call, field);
  }

  private void probeInitializer(boolean begins) {
    if (name.equals(INITIALIZER)) {
      super.visitInsn(begins ? Opcodes.ICONST_1 : Opcodes.ICONST_0);
      Instructions.probe(mv, "initialize", "(Z)V");
      probeClassUse(enclosingClass.name(), !begins);
    }
  }

  private void probeClassUse(String used, boolean initializes) {
    for (String type : enclosingClass.classes.withInitializer(used).toList()) {
      super.visitLdcInsn(type);
      Instructions.push(mv, initializes ? 1 : 0);
      Instructions.probe(mv, "useClass", "(Ljava/lang/String;Z)V");
    }
  }
}
