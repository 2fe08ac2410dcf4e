package glomers.workbench.threads;

import glomers.workbench.instrumentation.MethodEffects;
import java.lang.constant.ClassDesc;
import java.lang.constant.DynamicConstantDesc;
import java.lang.invoke.VarHandle;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.locks.ReentrantReadWriteLock.ReadLock;

/**
 * Something through which threads synchronise, such as a lock or a volatile field. Releasing a
 * channel happens-before every later acquisition of the same channel. Immutable.
 *
 * @param owner the object that the channel belongs to; for a static field, the class name
 * @param part distinguishes the owner's channels, such as its monitor and each volatile field
 */
record SyncChannel(Object owner, Object part) {
  static final String WHOLE = "whole";

  /** The {@link #part} for a read lock. Readers do not synchronise with each other. */
  static final String READERS = "readers";

  private static final Set<String> PER_KEY_METHODS =
      Set.of(
          "compute",
          "computeIfAbsent",
          "computeIfPresent",
          "containsKey",
          "get",
          "getOrDefault",
          "merge",
          "put",
          "putIfAbsent",
          "remove",
          "replace");

  private static final Set<String> PER_ELEMENT_METHODS = Set.of("add", "contains", "remove");

  /** Wraps a map key or set element, so that it never equals a constant such as {@link #WHOLE}. */
  private record Key(Object key) {}

  static SyncChannel ofField(Object owner, String field) {
    // Identify a static field's class by name, because a VarHandle reveals only the class's name.
    return new SyncChannel(
        owner instanceof Class<?> type ? type.getName().intern() : owner, "." + field);
  }

  /**
   * Returns the channel through which a call on a concurrent object synchronises. For example,
   * {@code map.get(key)} uses that key's channel, while {@code map.size()} uses the whole map's.
   */
  static SyncChannel of(Object state, MethodEffects call, Object[] arguments) {
    boolean isDirect = arguments.length > 1 && arguments[0] == state;
    boolean hasKey =
        state instanceof ConcurrentMap
            ? PER_KEY_METHODS.contains(call.name())
            : state instanceof Set
                && !(state instanceof CopyOnWriteArraySet)
                && PER_ELEMENT_METHODS.contains(call.name());
    return new SyncChannel(
        state,
        isDirect && hasKey && isComparedByValue(state, arguments[1])
            ? new Key(arguments[1])
            : arguments[0] instanceof ReadLock ? READERS : WHOLE);
  }

  /**
   * Whether the collection finds {@code key} without running the program's code. That code could
   * read other keys, or consider different keys equal.
   */
  private static boolean isComparedByValue(Object collection, Object key) {
    boolean hasComparator =
        (collection instanceof SortedMap<?, ?> map && map.comparator() != null)
            || (collection instanceof SortedSet<?> set && set.comparator() != null);
    return !hasComparator
        && (key instanceof String
            || key instanceof Long
            || key instanceof Integer
            || key instanceof Enum);
  }

  /**
   * The field that a {@link VarHandle} or an atomic field updater accesses. Immutable.
   *
   * @param type the name of the declaring class, or the empty string if the field is not static
   */
  record UpdatedField(String type, String field) {
    static UpdatedField by(VarHandle handle) {
      return handle
          .describeConstable()
          .map(found -> (DynamicConstantDesc<?>) found)
          .map(found -> new UpdatedField(typeOf(handle, found), found.constantName()))
          .orElse(new UpdatedField("", "?"));
    }

    private static String typeOf(VarHandle handle, DynamicConstantDesc<?> found) {
      if (!handle.coordinateTypes().isEmpty()) {
        return "";
      }
      String descriptor = ((ClassDesc) found.bootstrapArgs()[0]).descriptorString();
      return descriptor.substring(1, descriptor.length() - 1).replace('/', '.').intern();
    }

    SyncChannel channel(Object[] arguments) {
      return ofField(type.isEmpty() ? arguments[1] : type, field);
    }
  }
}
