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
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.regex.Pattern;

/**
 * Detects a lookup that must miss because its key is compared by identity. Snapshots show only an
 * object's fields, so without an explanation, such a miss would contradict the trace.
 */
final class MissedKeys {
  private static final Pattern SEARCH = Pattern.compile("(contains|remove|retain)(All)?|indexOf");

  /** Matches the calls that also search if the receiver is a set or a map. */
  private static final Pattern KEYED =
      Pattern.compile("add(All)?|containsKey|get(OrDefault)?|put(IfAbsent)?|compute\\w*|merge");

  private MissedKeys() {}

  /**
   * Examines a call before it runs.
   *
   * @param arguments the receiver, followed by the call's arguments
   */
  static Optional<Action> find(String call, Object[] arguments) {
    if (arguments.length < 2 || !comparesWithEquals(arguments[0]) || arguments[1] == null) {
      return Optional.empty();
    }
    Object receiver = arguments[0];
    if (!SEARCH.matcher(call).matches() && !(isKeyed(receiver) && KEYED.matcher(call).matches())) {
      return Optional.empty();
    }
    Collection<?> keys =
        call.endsWith("All") && comparesWithEquals(arguments[1])
            ? keysOf(arguments[1])
            : List.of(arguments[1]);
    return keys.stream()
        .limit(1)
        .filter(Objects::nonNull)
        .findAny()
        .flatMap(key -> explain(call, receiver, key));
  }

  private static Optional<Action> explain(String call, Object receiver, Object key) {
    boolean isHashed = isKeyed(receiver) && !(receiver instanceof CopyOnWriteArraySet);
    List<String> methods =
        Arrays.stream(key.getClass().getMethods())
            .filter(
                it -> List.of(Object.class, Orders.Identity.class).contains(it.getDeclaringClass()))
            .map(Method::getName)
            .filter(name -> name.equals("equals") || (isHashed && name.equals("hashCode")))
            .sorted()
            .toList();
    if (methods.isEmpty() || !holdsOnlyTwin(keysOf(receiver), key)) {
      return Optional.empty();
    }
    String text = "%s uses Object's %s, so %s misses a key with equal fields";
    String type = SnapshotCopier.nameOf(key.getClass());
    return Optional.of(
        new Action.MissedKey(text.formatted(type, String.join(" and ", methods), call)));
  }

  /** Whether this is a collection or a map of the JDK that has no other way to compare keys. */
  private static boolean comparesWithEquals(Object receiver) {
    return (receiver instanceof Collection || receiver instanceof Map)
        && receiver.getClass().getClassLoader() == null
        && !(receiver instanceof SortedSet
            || receiver instanceof SortedMap
            || receiver instanceof IdentityHashMap);
  }

  private static boolean isKeyed(Object receiver) {
    return receiver instanceof Set || receiver instanceof Map;
  }

  private static Collection<?> keysOf(Object container) {
    return container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
  }

  /** Whether the keys include an object with the fields of {@code key}, but not {@code key}. */
  private static boolean holdsOnlyTwin(Collection<?> keys, Object key) {
    Snapshot wanted = new SnapshotCopier(MissedKeys.class).copy(key, "");
    SnapshotCopier copier = new SnapshotCopier(MissedKeys.class);
    Snapshot held = copier.copy(keys, "");
    return !wanted.parts().isEmpty()
        && held.isComplete()
        && held.parts().contains(wanted)
        && copier.pathOf(key).isEmpty();
  }
}
