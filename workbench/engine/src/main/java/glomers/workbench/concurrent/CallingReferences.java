package glomers.workbench.concurrent;

import static java.lang.classfile.ClassFile.ACC_PRIVATE;
import static java.lang.classfile.ClassFile.ACC_STATIC;
import static java.lang.classfile.ClassFile.ACC_SYNTHETIC;

import glomers.workbench.guard.ClassFiles;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.DirectMethodHandleDesc.Kind;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Turns each method reference that may wait or has a replacement, such as {@code
 * CompletableFuture::join}, into a lambda. The call is then in the program's code, where it has a
 * line and can be checked or replaced. This must precede any other rewriting of references, so that
 * all copies report the same line.
 */
public final class CallingReferences {
  private final ClassModel model;
  private final Map<String, ClassModel> program;
  private final List<Consumer<ClassBuilder>> lambdas = new ArrayList<>();
  private final boolean locks; // whether the program has objects that lock themselves
  private int line;

  private CallingReferences(ClassModel model, Map<String, ClassModel> program, boolean locks) {
    this.locks = locks;
    this.model = model;
    this.program = program;
  }

  /** Returns the pass for a program, whose class files are keyed by binary class name. */
  public static Function<ClassModel, ClassTransform> in(Map<String, byte[]> classes) {
    Map<String, ClassModel> program = ClassFiles.parse(classes);
    boolean locks = JdkCall.allIn(program).anyMatch(it -> it.kind() == CallKind.LOCKS_ITSELF);
    return model -> new CallingReferences(model, program, locks).transform();
  }

  private ClassTransform transform() {
    return ClassFiles.eachMethod(
            it -> (code, next) -> rewrite(code, next, it.methodName().stringValue()))
        .andThen(ClassTransform.endHandler(builder -> lambdas.forEach(it -> it.accept(builder))));
  }

  private void rewrite(CodeBuilder code, CodeElement element, String method) {
    if (element instanceof LineNumber number) {
      line = number.line();
    }
    if (element instanceof InvokeDynamicInstruction call
        && JdkCall.targetOf(call).filter(this::needsLambda).isPresent()) {
      DirectMethodHandleDesc target = JdkCall.targetOf(call).orElseThrow();
      MethodTypeDesc bound = call.typeSymbol();
      MethodTypeDesc type = target.invocationType();
      type =
          bound.parameterCount() > 0 ? type.changeParameterType(0, bound.parameterType(0)) : type;
      ConstantDesc[] changed = call.bootstrapArgs().toArray(ConstantDesc[]::new);
      changed[1] = addLambda(target, type, method, line);
      code.invokedynamic(
          DynamicCallSiteDesc.of(
              call.bootstrapMethod(), call.name().stringValue(), bound, changed));
    } else {
      code.with(element);
    }
  }

  private boolean needsLambda(DirectMethodHandleDesc target) {
    return JdkCall.of(target, program::get)
        .filter(it -> Replacements.changes(it) || (locks && SelfLocking.concerns(it)))
        .isPresent();
  }

  /** Adds the method that javac would generate for {@code it -> it.target()} in {@code method}. */
  private ConstantDesc addLambda(
      DirectMethodHandleDesc target, MethodTypeDesc type, String method, int line) {
    String outer = method.startsWith("<") ? "new" : method.replace("lambda$", "");
    String name = "lambda$" + outer + "$calls" + lambdas.size();
    lambdas.add(it ->
        it.withMethodBody(
            name,
            type,
            ACC_PRIVATE | ACC_STATIC | ACC_SYNTHETIC,
            code -> call(code.lineNumber(line), target, type)));
    Kind kind = model.flags().has(AccessFlag.INTERFACE) ? Kind.INTERFACE_STATIC : Kind.STATIC;
    return MethodHandleDesc.ofMethod(kind, model.thisClass().asSymbol(), name, type);
  }

  private static void call(CodeBuilder code, DirectMethodHandleDesc target, MethodTypeDesc type) {
    if (target.kind() == Kind.CONSTRUCTOR) {
      code.new_(target.owner()).dup();
    }
    for (int i = 0; i < type.parameterCount(); i++) {
      code.loadLocal(TypeKind.from(type.parameterType(i)), code.parameterSlot(i));
    }
    Opcode invoke =
        switch (target.kind()) {
          case STATIC, INTERFACE_STATIC -> Opcode.INVOKESTATIC;
          case VIRTUAL -> Opcode.INVOKEVIRTUAL;
          case INTERFACE_VIRTUAL -> Opcode.INVOKEINTERFACE;
          default -> Opcode.INVOKESPECIAL;
        };
    MethodTypeDesc called = ClassFiles.type(target.lookupDescriptor());
    code.invoke(invoke, target.owner(), target.methodName(), called, target.isOwnerInterface())
        .return_(TypeKind.from(type.returnType()));
  }
}
