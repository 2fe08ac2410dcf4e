package glomers.workbench.program;

import glomers.workbench.guard.Orders;
import glomers.workbench.guard.ProgramGuard;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds out whether nodes can share classes, because their static fields never change. */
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

  private final Set<Object> immutableCollections;
  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private StaticState(Set<Object> immutableCollections) {
    this.immutableCollections = immutableCollections;
  }

  /**
   * Whether all static fields are final, and hold values that are known to be immutable. May
   * initialize the classes, in their order.
   *
   * @param onMutable receives the field that makes the answer false, if a field does
   */
  static boolean isConstant(List<Class<?>> classes, Consumer<Field> onMutable) {
    return all(classes.stream().flatMap(StaticState::staticFields), StaticState::isFinal, onMutable)
        && ProgramGuard.onTrial(collections -> {
          StaticState state = new StaticState(collections);
          return classes.stream().allMatch(type -> state.hasConstants(type, onMutable));
        });
  }

  private static boolean all(
      Stream<Field> fields, Predicate<Field> test, Consumer<Field> onFailure) {
    Optional<Field> failed = fields.filter(test.negate()).findFirst();
    failed.ifPresent(onFailure);
    return failed.isEmpty();
  }

  private boolean hasConstants(Class<?> type, Consumer<Field> onMutable) {
    try {
      Class.forName(type.getName(), true, type.getClassLoader());
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException(e);
    }
    return all(staticFields(type), field -> isImmutable(valueOf(field, null)), onMutable);
  }

  private static Stream<Field> staticFields(Class<?> type) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(field -> Modifier.isStatic(field.getModifiers()))
        .filter(field -> !field.isSynthetic()); // such as javac's table for a switch
  }

  private boolean isImmutable(Object value) {
    if (value == null || IMMUTABLE.contains(value.getClass()) || !seen.add(value)) {
      return true;
    }
    if (immutableCollections.contains(value)
        || value
            .getClass()
            .getName()
            .matches("java\\.util\\.ImmutableCollections\\$(List|Set|Map)(12|1|N)")) {
      Collection<?> elements =
          value instanceof Map<?, ?> map
              ? Stream.concat(map.keySet().stream(), map.values().stream()).toList()
              : (Collection<?>) value;
      return elements.stream().allMatch(this::isImmutable);
    }
    return isJdkComparator(value) ? hasImmutableParts(value) : hasImmutableFields(value);
  }

  /**
   * Judges a lambda, a record or an enum's constant by its fields. Any other object has a hash code
   * that must differ from node to node.
   */
  private boolean hasImmutableFields(Object value) {
    Class<?> type = value.getClass();
    for (; !type.getModule().isNamed() && !type.isArray(); type = type.getSuperclass()) {
      for (Field field : type.getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())
            && !(isFinal(field) && isImmutable(valueOf(field, value)))) {
          return false;
        }
      }
    }
    return (type == Object.class && isLambda(value))
        || type == Record.class
        || value instanceof Enum;
  }

  private static boolean isJdkComparator(Object value) {
    return value instanceof Comparator && value.getClass().getModule().isNamed();
  }

  /**
   * Judges the functions that a comparator was built from. The JDK hides their fields from
   * reflection, but not from serialization.
   */
  private boolean hasImmutableParts(Object comparator) {
    List<Object> parts = new ArrayList<>();
    try (ObjectOutputStream walk =
        new ObjectOutputStream(OutputStream.nullOutputStream()) {
          {
            enableReplaceObject(true);
          }

          @Override
          protected Object replaceObject(Object part) {
            if (part instanceof SerializedLambda it && it.getCapturingClass().startsWith("java/")) {
              return IntStream.range(0, it.getCapturedArgCount())
                  .mapToObj(it::getCapturedArg)
                  .toArray();
            } else if (isJdkComparator(part)) {
              return part;
            }
            parts.add(part);
            return null;
          }
        }) {
      walk.writeObject(comparator);
    } catch (IOException e) {
      return false;
    }
    return parts.stream().allMatch(part -> isLambda(part) && isImmutable(part));
  }

  private static boolean isLambda(Object value) {
    return value.getClass().isHidden();
  }

  private static boolean isFinal(Field field) {
    return Modifier.isFinal(field.getModifiers());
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
