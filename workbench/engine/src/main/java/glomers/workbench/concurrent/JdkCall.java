package glomers.workbench.concurrent;

import glomers.workbench.guard.ClassFiles;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.invoke.MethodHandleInfo;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A call of one of the JDK's methods. Immutable.
 *
 * @param name {@code <init>} for a constructor
 * @param parameters the canonical names of the parameters' types
 */
public record JdkCall(Class<?> owner, String name, List<String> parameters, boolean isStatic) {
  /** Returns the JDK's class with this binary name, or else {@code Object}. */
  public static Class<?> classNamed(String name) {
    try {
      return name.startsWith("java.")
          ? Class.forName(name, false, ClassLoader.getPlatformClassLoader())
          : Object.class;
    } catch (ClassNotFoundException e) {
      return Object.class;
    }
  }

  /**
   * Resolves a call in a program's code. Returns empty if the program declares the method.
   *
   * @param program finds the program's class with a binary name; returns null for other classes
   */
  static Optional<JdkCall> of(DirectMethodHandleDesc target, Function<String, ClassModel> program) {
    String owner = ClassFiles.binaryName(target.owner());
    for (ClassModel model = program.apply(owner); model != null; model = program.apply(owner)) {
      if (model.methods().stream().anyMatch(method -> is(method, target))) {
        return Optional.empty();
      }
      owner = ClassFiles.binaryName(model.superclass().orElseThrow().asSymbol());
    }
    List<String> parameters =
        ClassFiles.type(target.lookupDescriptor()).parameterList().stream()
            .map(it -> it.isClassOrInterface() ? ClassFiles.binaryName(it) : it.displayName())
            .map(it -> it.replace('$', '.'))
            .toList();
    boolean isStatic = target.refKind() == MethodHandleInfo.REF_invokeStatic;
    return Optional.of(new JdkCall(classNamed(owner), target.methodName(), parameters, isStatic));
  }

  static boolean is(MethodModel method, DirectMethodHandleDesc target) {
    return method.methodName().equalsString(target.methodName())
        && method.methodType().equalsString(target.lookupDescriptor());
  }

  /** Returns the method that an instruction calls or refers to, if it does. */
  static Optional<DirectMethodHandleDesc> targetOf(CodeElement element) {
    return switch (element) {
      case InvokeInstruction call when call.owner().asSymbol().isClassOrInterface() -> {
        DirectMethodHandleDesc.Kind kind =
            call.name().equalsString(ConstantDescs.INIT_NAME)
                ? DirectMethodHandleDesc.Kind.CONSTRUCTOR
                : call.opcode() == Opcode.INVOKESTATIC
                    ? DirectMethodHandleDesc.Kind.STATIC
                    : DirectMethodHandleDesc.Kind.VIRTUAL;
        yield Optional.of(
            MethodHandleDesc.ofMethod(
                kind, call.owner().asSymbol(), call.name().stringValue(), call.typeSymbol()));
      }
      case InvokeDynamicInstruction call
          when call.bootstrapMethod().methodName().equals("metafactory") ->
          Optional.of((DirectMethodHandleDesc) call.bootstrapArgs().get(1));
      default -> Optional.empty();
    };
  }

  /** Whether the call is one of these methods, of this class or of a subclass. */
  boolean is(Class<?> type, String methods) {
    return type.isAssignableFrom(owner) && name.matches(methods);
  }

  CallKind kind() {
    return JdkTable.INSTANCE.kindOf(this);
  }

  /**
   * Says why a simulation refuses the call, in words that follow its name; empty if it does not.
   */
  public Optional<String> refusal() {
    return kind().refusal();
  }

  boolean isConstructor() {
    return name.equals(ConstantDescs.INIT_NAME);
  }

  /** Returns the call as the table writes it, such as {@code new(Runnable,String)}. */
  String signature() {
    return parameters.stream()
        .map(it -> it.substring(it.lastIndexOf('.') + 1))
        .collect(Collectors.joining(",", (isConstructor() ? "new" : name) + "(", ")"));
  }

  /** Returns each call of the JDK in a program's classes. */
  static Stream<JdkCall> allIn(Map<String, ClassModel> program) {
    return program.values().stream()
        .flatMap(model -> model.methods().stream())
        .flatMap(method -> method.code().stream().flatMap(CodeModel::elementStream))
        .flatMap(element -> targetOf(element).flatMap(it -> of(it, program::get)).stream());
  }

  JdkCall plus(Class<?> parameter) {
    List<String> more = new ArrayList<>(parameters);
    more.add(parameter.getCanonicalName());
    return new JdkCall(owner, name, more, isStatic);
  }

  /** Whether a method has the call's parameters, after the first {@code skipped} of its own. */
  boolean fits(Executable method, int skipped) {
    return Arrays.stream(method.getParameterTypes())
        .skip(skipped)
        .map(Class::getCanonicalName)
        .toList()
        .equals(parameters);
  }

  boolean existsIn(Class<?> type) {
    return isConstructor()
        ? Arrays.stream(type.getConstructors()).anyMatch(it -> fits(it, 0))
        : Arrays.stream(type.getMethods()).anyMatch(it -> it.getName().equals(name) && fits(it, 0));
  }
}
