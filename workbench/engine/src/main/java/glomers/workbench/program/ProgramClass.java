package glomers.workbench.program;

import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A class of a learner's program, which need not be public. In a compact source file, a class that
 * is not static is an inner class of the file's implicit class.
 */
record ProgramClass(Class<?> type) {
  /** Its name as in source code. A local or anonymous class has only its binary name. */
  String name() {
    return Objects.requireNonNullElse(type.getCanonicalName(), type.getName().replace('$', '.'));
  }

  /** Returns the constructor that needs no argument, except an enclosing instance. */
  Optional<Constructor<?>> constructor() {
    boolean isInner = type.getEnclosingClass() != null && !Modifier.isStatic(type.getModifiers());
    return Stream.of(type.getDeclaredConstructors())
        .filter(it ->
            it.getParameterCount() == 0
                || (isInner
                    && List.of(it.getParameterTypes()).equals(List.of(type.getEnclosingClass()))
                    && new ProgramClass(type.getEnclosingClass()).constructor().isPresent()))
        .findFirst();
  }

  /** Creates an instance with {@link #constructor}, in an enclosing instance of its own. */
  Object newInstance() throws ReflectiveOperationException {
    Constructor<?> constructor = constructor().orElseThrow();
    constructor.setAccessible(true);
    return constructor.getParameterCount() == 0
        ? constructor.newInstance()
        : constructor.newInstance(new ProgramClass(type.getEnclosingClass()).newInstance());
  }

  /** Whether {@code java} can start it: it declares or inherits a {@code main} of any kind. */
  boolean hasMain() {
    Stream<Method> declared =
        Stream.<Class<?>>iterate(type, Objects::nonNull, Class::getSuperclass)
            .flatMap(it -> Stream.of(it.getDeclaredMethods()));
    return Stream.concat(declared, Stream.of(type.getMethods()))
        .filter(it -> it.getName().equals("main") && it.getReturnType() == void.class)
        .filter(it -> !Modifier.isPrivate(it.getModifiers()))
        .filter(it ->
            it.getParameterCount() == 0
                || List.of(it.getParameterTypes()).equals(List.of(String[].class)))
        .anyMatch(it -> Modifier.isStatic(it.getModifiers()) || isInstantiableByLauncher());
  }

  private boolean isInstantiableByLauncher() {
    return !Modifier.isAbstract(type.getModifiers())
        && constructor()
            .filter(it -> it.getParameterCount() == 0 && !Modifier.isPrivate(it.getModifiers()))
            .isPresent();
  }
}
