package glomers.workbench.program;

import glomers.workbench.guard.Orders;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out whether classes have static fields that can change. */
final class StaticState {
  private static final List<Class<?>> IMMUTABLE =
      List.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          Duration.class,
          Instant.class,
          Pattern.class,
          Class.class,
          Logger.class, // the JVM has one for each name anyway
          Orders.Identity.class); // a lock

  private final Predicate<Object> isImmutableCollection;
  private final Predicate<Field> isFinal;
  private final List<Enum<?>> seen = new ArrayList<>();

  /**
   * @param isImmutableCollection knows those that replace the JDK's
   * @param isFinal whether a static field is final in the source
   */
  StaticState(Predicate<Object> isImmutableCollection, Predicate<Field> isFinal) {
    this.isFinal = isFinal;
    this.isImmutableCollection = isImmutableCollection;
  }

  /**
   * Whether a class has such a field. If it can't be told of a value whether it is immutable, it is
   * taken for mutable. Initializes the class.
   */
  boolean isMutable(Class<?> type) {
    seen.clear();
    return Arrays.stream(type.getDeclaredFields())
        .filter(field -> Modifier.isStatic(field.getModifiers()))
        .filter(field -> !field.isSynthetic()) // such as javac's table for a switch
        .anyMatch(field -> !isFinal.test(field) || !isImmutable(valueOf(field, null)));
  }

  private boolean isImmutable(Object value) {
    if (value == null || value instanceof Enum<?> constant && hasFinalFields(constant)) {
      return true;
    }
    if (isImmutableCollection.test(value)
        || value.getClass().getName().startsWith("java.util.ImmutableCollections$")) {
      Collection<?> elements =
          value instanceof Map<?, ?> map
              ? Stream.concat(map.keySet().stream(), map.values().stream()).toList()
              : (Collection<?>) value;
      return elements.stream().allMatch(this::isImmutable);
    }
    return IMMUTABLE.contains(value.getClass());
  }

  private boolean hasFinalFields(Enum<?> constant) {
    if (constant.getClass().getModule().isNamed() || seen.contains(constant)) {
      return true; // the JDK's, or one that is checked already
    }
    seen.add(constant);
    return Stream.<Class<?>>of(constant.getClass(), constant.getDeclaringClass())
        .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .allMatch(
            field ->
                Modifier.isFinal(field.getModifiers()) && isImmutable(valueOf(field, constant)));
  }

  private static Object valueOf(Field field, Object owner) {
    try {
      field.setAccessible(true);
      return field.get(owner);
    } catch (IllegalAccessException e) {
      throw new IllegalStateException(e);
    }
  }
}
