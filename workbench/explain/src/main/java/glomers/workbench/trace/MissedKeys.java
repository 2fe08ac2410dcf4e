package glomers.workbench.trace;

import glomers.workbench.guard.Orders;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Stream;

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
    if (arguments.length < 2 || !isSearchable(arguments[0]) || arguments[1] == null) {
      return Optional.empty();
    }
    Object receiver = arguments[0];
    Object key =
        call.equals("removeAll") && isSearchable(arguments[1])
            ? keysOf(arguments[1]).map(Object.class::cast).findFirst().orElse("")
            : arguments[1];
    boolean isKeyed = receiver instanceof Set || receiver instanceof Map;
    boolean hasMissed =
        switch (call) {
          case "contains", "containsKey", "removeAll" -> Boolean.FALSE.equals(result);
          case "get", "remove" ->
              receiver instanceof Map ? result == null : Boolean.FALSE.equals(result);
          case "getOrDefault" -> result == arguments[2] && !holds(receiver, key);
          case "indexOf" -> Objects.equals(-1, result);
          // Such a call has missed an equal key if it has inserted its own.
          case "add", "put", "putIfAbsent", "compute", "computeIfAbsent", "merge" ->
              isKeyed && holds(receiver, key);
          default -> false;
        };
    boolean isHashed = isKeyed && !(receiver instanceof CopyOnWriteArraySet);
    List<String> inherited = hasMissed ? inherited(key.getClass(), isHashed) : List.of();
    if (inherited.isEmpty() || !holdsTwin(receiver, key)) {
      return Optional.empty();
    }
    String text = "%s uses Object's %s, so %s misses a key with equal fields";
    String type = SnapshotCopier.nameOf(key.getClass());
    return Optional.of(
        new Action.MissedKey(text.formatted(type, String.join(" and ", inherited), call)));
  }

  /** Returns the methods that a lookup needs, and that a class does not override. */
  private static List<String> inherited(Class<?> type, boolean isHashed) {
    return Arrays.stream(type.getMethods())
        .filter(method -> BY_IDENTITY.contains(method.getDeclaringClass()))
        .map(Method::getName)
        .filter(name -> name.equals("equals") || (isHashed && name.equals("hashCode")))
        .sorted()
        .toList();
  }

  /** Whether this is one of the JDK's collections or maps, and does not want identity. */
  private static boolean isSearchable(Object receiver) {
    return (receiver instanceof Collection || receiver instanceof Map)
        && receiver.getClass().getClassLoader() == null
        && !(receiver instanceof IdentityHashMap);
  }

  private static Stream<?> keysOf(Object container) {
    Collection<?> keys =
        container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
    return keys.stream().filter(Objects::nonNull);
  }

  private static boolean holds(Object container, Object key) {
    return keysOf(container).anyMatch(it -> it == key);
  }

  /** Whether the keys include another object with the class and the fields of {@code key}. */
  private static boolean holdsTwin(Object container, Object key) {
    Snapshot wanted = snapshot(key);
    return !wanted.parts().isEmpty()
        && wanted.isComplete()
        && keysOf(container)
            .limit(MAX_COMPARED)
            .anyMatch(
                it -> it != key && it.getClass() == key.getClass() && snapshot(it).equals(wanted));
  }

  private static Snapshot snapshot(Object key) {
    return new SnapshotCopier(MissedKeys.class).copy(key, "");
  }
}
