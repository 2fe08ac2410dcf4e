package glomers.workbench.trace;

import glomers.workbench.guard.Orders;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Detects a lookup that has missed because its key is compared by identity. Snapshots show only an
 * object's fields, so without an explanation, such a miss would contradict the trace.
 */
final class MissedKeys {
  /** How many of a collection's keys are compared with the key of a lookup. */
  private static final int MAX_COMPARED = 256;

  private static final List<Class<?>> BY_IDENTITY = List.of(Object.class, Orders.Identity.class);

  private MissedKeys() {}

  /**
   * Examines a call that has returned.
   *
   * @param arguments the receiver, followed by the call's arguments
   */
  static Optional<Action> find(String call, Object[] arguments, Object result) {
    if (arguments.length < 2 || arguments[1] == null) {
      return Optional.empty();
    }
    Object receiver = arguments[0];
    Collection<?> keys = keysOf(receiver);
    Object key = call.equals("removeAll") ? first(keysOf(arguments[1])) : arguments[1];
    boolean isHashed = receiver instanceof Set || receiver instanceof Map;
    boolean hasMissed =
        switch (call) {
          case "contains", "containsKey", "removeAll" -> Boolean.FALSE.equals(result);
          // The result may be an object of the program, whose equals must not run.
          case "get", "remove" ->
              receiver instanceof Map ? result == null : Boolean.FALSE.equals(result);
          case "getOrDefault" -> result == arguments[2] && keys.stream().noneMatch(it -> it == key);
          // Such a call has missed an equal key if it has inserted its own.
          case "add", "put", "putIfAbsent", "compute", "computeIfAbsent", "merge" ->
              isHashed && keys.stream().anyMatch(it -> it == key);
          default -> false;
        };
    String methods = hasMissed ? inherited(key.getClass(), isHashed) : "";
    if (methods.isEmpty() || !holdsTwin(keys, key)) {
      return Optional.empty();
    }
    String text = "%s uses Object's %s, so %s misses a key with equal fields";
    String type = SnapshotCopier.nameOf(key.getClass());
    return Optional.of(new Action.MissedKey(text.formatted(type, methods, call)));
  }

  /** Names the methods that a lookup needs, and that a class does not override. */
  private static String inherited(Class<?> type, boolean isHashed) {
    return Arrays.stream(type.getMethods())
        .filter(method -> BY_IDENTITY.contains(method.getDeclaringClass()))
        .map(Method::getName)
        .filter(name -> name.equals("equals") || (isHashed && name.equals("hashCode")))
        .sorted()
        .collect(Collectors.joining(" and "));
  }

  /** Returns no keys for a class of the program, because its code must not run. */
  private static Collection<?> keysOf(Object object) {
    Object known = object == null || object.getClass().getClassLoader() != null ? null : object;
    return known instanceof Map<?, ?> map
        ? map.keySet()
        : known instanceof Collection<?> all ? all : List.of();
  }

  private static Object first(Collection<?> keys) {
    return keys.isEmpty() ? "" : Objects.requireNonNullElse(keys.iterator().next(), "");
  }

  /** Whether the keys include another object with the class and the fields of {@code key}. */
  private static boolean holdsTwin(Collection<?> keys, Object key) {
    Snapshot wanted = snapshot(key);
    return !wanted.parts().isEmpty()
        && wanted.isComplete()
        && keys.stream()
            .limit(MAX_COMPARED)
            .anyMatch(it -> it != key && snapshot(it).equals(wanted));
  }

  private static Snapshot snapshot(Object key) {
    return new SnapshotCopier(MissedKeys.class).copy(key, "");
  }
}
