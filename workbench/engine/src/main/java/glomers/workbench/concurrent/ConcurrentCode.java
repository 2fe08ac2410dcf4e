package glomers.workbench.concurrent;

import static java.lang.constant.ConstantDescs.CD_Object;
import static java.lang.constant.ConstantDescs.CD_void;

import glomers.workbench.guard.ClassFiles;
import glomers.workbench.guard.ProgramHooks;
import glomers.workbench.guard.SynchronizedMethod;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.Superclass;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.AccessFlag;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Rewrites a program so that it calls the {@link Replacements}. Line numbers stay as they are.
 * Immutable.
 */
public final class ConcurrentCode {
  private static final ClassDesc LOCKS = ClassFiles.desc(BasicCalls.class);
  private static final MethodTypeDesc ON_OBJECT = MethodTypeDesc.of(CD_void, CD_Object);

  /**
   * A pool passes its hook the thread that runs the code, and not the one that the program sees.
   */
  private static final CodeTransform SHOW_THREAD =
      new CodeTransform() {
        @Override
        public void atStart(CodeBuilder code) {
          code.invokestatic(LOCKS, "currentThread", ClassFiles.type("()Ljava/lang/Thread;"))
              .astore(1);
        }

        @Override
        public void accept(CodeBuilder code, CodeElement element) {
          code.with(element);
        }
      };

  private final SortedMap<String, byte[]> classes;
  private final Map<String, ClassModel> models;
  private final ThreadUse use;
  private final boolean hasSelfLocking;

  /** {@code classes} holds a program's class files, keyed by binary class name. */
  public ConcurrentCode(SortedMap<String, byte[]> classes) {
    this.classes = ClassFiles.rewrite(classes, List.of(CallingReferences.in(classes)));
    models = ClassFiles.parse(this.classes);
    List<CallKind> kinds = JdkCall.allIn(models).map(JdkCall::kind).toList();
    hasSelfLocking = kinds.contains(CallKind.LOCKS_ITSELF);
    ThreadUse needed =
        kinds.stream().map(it -> it.use).max(Comparator.naturalOrder()).orElse(ThreadUse.NONE);
    boolean lacksThreads = needed.includes(ThreadUse.WAITS) && JdkInternals.obstacle().isPresent();
    use = lacksThreads ? ThreadUse.CLOCKS : needed;
  }

  /** Returns what the rewritten program needs. */
  public ThreadUse use() {
    return use;
  }

  /** Returns the rewritten class files. */
  public SortedMap<String, byte[]> classes() {
    if (use == ThreadUse.NONE) {
      return classes;
    }
    SortedMap<String, byte[]> rewritten = ClassFiles.rewrite(classes, List.of(this::in));
    rewritten.replaceAll((_, bytes) ->
        new String(bytes, StandardCharsets.ISO_8859_1)
            .replace(internalName(ThreadLocalRandom.class), internalName(OwnRandom.class))
            .getBytes(StandardCharsets.ISO_8859_1));
    return rewritten;
  }

  private static String internalName(Class<?> type) {
    return ClassFiles.internalName(ClassFiles.desc(type));
  }

  private Optional<JdkCall> resolve(CodeElement element) {
    return JdkCall.targetOf(element).flatMap(target -> JdkCall.of(target, models::get));
  }

  private ClassTransform in(ClassModel model) {
    CodeTransform code = this::rewrite;
    ClassTransform calls =
        ClassFiles.eachMethod(it -> isBeforeExecute(it) ? code.andThen(SHOW_THREAD) : code);
    if (!use.includes(ThreadUse.WAITS)) {
      return calls;
    }
    return calls.andThen((builder, element) -> {
      switch (element) {
        case Superclass parent ->
            builder.withSuperclass(standIn(parent.superclassEntry().asSymbol()));
        case MethodModel method when method.flags().has(AccessFlag.SYNCHRONIZED) ->
            builder.transformMethod(
                method,
                ClassFiles.withoutFlags(ClassFile.ACC_SYNCHRONIZED)
                    .andThen(
                        MethodTransform.transformingCode(
                            new SynchronizedMethod(
                                model.thisClass().asSymbol(), method, ConcurrentCode::monitor))));
        default -> builder.with(element);
      }
    });
  }

  private static boolean isBeforeExecute(MethodModel method) {
    return method.methodName().equalsString("beforeExecute")
        && method.methodType().equalsString("(Ljava/lang/Thread;Ljava/lang/Runnable;)V")
        && !method.flags().has(AccessFlag.STATIC);
  }

  private void rewrite(CodeBuilder code, CodeElement element) {
    boolean hasThreads = use.includes(ThreadUse.WAITS);
    switch (element) {
      case MonitorInstruction it when hasThreads ->
          monitor(code, it.opcode() == Opcode.MONITORENTER ? "enter" : "exit");
      case NewObjectInstruction it when hasThreads -> code.new_(standIn(it.className().asSymbol()));
      case InvokeInstruction it ->
          resolve(it).ifPresentOrElse(call -> rewriteCall(code, it, call), () -> code.with(it));
      default -> code.with(element);
    }
  }

  private void rewriteCall(CodeBuilder code, InvokeInstruction original, JdkCall call) {
    boolean hasThreads = use.includes(ThreadUse.WAITS);
    if (call.kind() == CallKind.WAITS) {
      code.dup().invokestatic(ClassFiles.desc(ProgramHooks.class), "endIfWaiting", ON_OBJECT);
    }
    if (hasThreads && hasSelfLocking && SelfLocking.concerns(call)) {
      SelfLocking.before(code, call, original.typeSymbol());
    }
    if (hasThreads || call.kind() == CallKind.SIMULATED_VALUE) {
      replace(code, original, call);
    } else {
      code.with(original);
    }
  }

  private static void replace(CodeBuilder code, InvokeInstruction original, JdkCall call) {
    MethodTypeDesc type = original.typeSymbol();
    JdkCall whole = call;
    Method supplier = Replacements.omittedArgument(call).orElse(null);
    if (supplier != null) {
      invoke(code, supplier);
      whole = call.plus(supplier.getReturnType());
      type = type.insertParameterTypes(type.parameterCount(), descOf(supplier).returnType());
    }
    Optional<Method> replacement = Replacements.method(whole);
    ClassDesc owner = original.owner().asSymbol();
    // The replaced methods of these two are final. For others, super would call the override again.
    boolean isFinal = call.owner() == Object.class || call.owner() == Thread.class;
    if (original.opcode() == Opcode.INVOKESPECIAL && !(isFinal && replacement.isPresent())) {
      code.invokespecial(standIn(owner), call.name(), type, original.isInterface());
    } else if (replacement.isPresent()) {
      invoke(code, replacement.get());
      if (!type.returnType().isPrimitive()) {
        code.checkcast(type.returnType());
      }
    } else {
      code.invoke(original.opcode(), owner, call.name(), type, original.isInterface());
    }
  }

  private static void invoke(CodeBuilder code, Method method) {
    code.invokestatic(
        ClassFiles.desc(method.getDeclaringClass()), method.getName(), descOf(method));
  }

  private static MethodTypeDesc descOf(Method method) {
    return MethodType.methodType(method.getReturnType(), method.getParameterTypes())
        .describeConstable()
        .orElseThrow();
  }

  private static void monitor(CodeBuilder code, String method) {
    code.invokestatic(LOCKS, method, ON_OBJECT);
  }

  private static ClassDesc standIn(ClassDesc type) {
    Class<?> standIn = Replacements.STAND_INS.get(JdkCall.classNamed(ClassFiles.binaryName(type)));
    return standIn == null ? type : ClassFiles.desc(standIn);
  }
}
