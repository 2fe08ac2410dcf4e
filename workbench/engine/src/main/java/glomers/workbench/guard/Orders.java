package glomers.workbench.guard;

import java.io.Serializable;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/**
 * Makes identity hash codes reproducible, as well as the iteration order of immutable sets and
 * maps. Both are derived from the simulation's seed. A {@linkplain SeededOrders rewritten} program
 * calls these static methods instead of the JDK's. Each node has its own iteration order, as a
 * process would. An instance is confined to the simulation's thread.
 */
public final class Orders {
  private static final long GOLDEN_RATIO = 0x9e3779b97f4a7c15L;

  private final long seed;

  /**
   * The immutable sets and maps created by static initializers during {@link ProgramGuard#onTrial}.
   * They are recorded to help decide whether nodes can safely share the program's static fields.
   */
  final Set<Object> constants = Collections.newSetFromMap(new IdentityHashMap<>());

  private long hashCount;

  Orders(long seed) {
    this.seed = seed;
  }

  /**
   * An object with a seeded identity hash code. In a rewritten program, it replaces {@code Object}
   * as a superclass and in {@code new Object()}.
   */
  public static class Identity {
    private final transient int hash = nextHash(); // transient, so that no message contains it

    @Override
    public boolean equals(Object other) {
      return this == other;
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  public static int identityHashCode(Object object) {
    return object instanceof Identity identity ? identity.hash : System.identityHashCode(object);
  }

  public static Set<Object> setOf(Object[] elements) {
    return recordIfTrial(
        Collections.unmodifiableSet(new RotatedSet<>(Set.of(elements), List.of(elements))));
  }

  public static Set<Object> setOf(Object first, Object second) {
    return setOf(new Object[] {first, second});
  }

  public static Set<Object> setCopyOf(Collection<?> elements) {
    return setOf(new LinkedHashSet<>(elements).toArray());
  }

  public static Map<Object, Object> mapOf(Object[] keysAndValues) {
    Map.Entry<?, ?>[] entries = new Map.Entry<?, ?>[keysAndValues.length / 2];
    Arrays.setAll(entries, i -> Map.entry(keysAndValues[2 * i], keysAndValues[2 * i + 1]));
    return mapOfEntries(entries);
  }

  public static Map<Object, Object> mapOfEntries(Map.Entry<?, ?>[] entries) {
    Map<Object, Object> map = Map.ofEntries(entries);
    List<Map.Entry<Object, Object>> inOrder =
        Arrays.stream(entries).map(Map.Entry::<Object, Object>copyOf).toList();
    return recordIfTrial(Collections.unmodifiableMap(new RotatedMap<>(map, inOrder)));
  }

  public static Map<Object, Object> mapCopyOf(Map<?, ?> map) {
    return mapOfEntries(map.entrySet().toArray(new Map.Entry<?, ?>[0]));
  }

  public static Collector<Object, ?, Set<Object>> toUnmodifiableSet() {
    return Collectors.collectingAndThen(Collectors.toList(), Orders::setCopyOf);
  }

  public static Collector<Object, ?, Map<Object, Object>> toUnmodifiableMap(
      Function<Object, Object> key, Function<Object, Object> value) {
    return toUnmodifiableMap(
        key,
        value,
        (first, second) -> {
          throw new IllegalStateException(
              "Duplicate key (attempted merging values %s and %s)".formatted(first, second));
        });
  }

  public static Collector<Object, ?, Map<Object, Object>> toUnmodifiableMap(
      Function<Object, Object> key, Function<Object, Object> value, BinaryOperator<Object> merge) {
    return Collectors.collectingAndThen(
        Collectors.toMap(key, value, merge, LinkedHashMap::new), Orders::mapCopyOf);
  }

  private static <T> T recordIfTrial(T collection) {
    ProgramGuard.running()
        .filter(ProgramGuard::isTrial)
        .ifPresent(trial -> trial.orders().constants.add(collection));
    return collection;
  }

  private static int nextHash() {
    return ProgramGuard.running()
        .map(ProgramGuard::orders)
        .map(orders -> mix(orders.seed * GOLDEN_RATIO + ++orders.hashCount))
        .orElse(0);
  }

  private static int salt() {
    return ProgramGuard.running()
        .filter(guard -> !guard.isTrial())
        .map(guard -> mix(guard.orders().seed * GOLDEN_RATIO + guard.node().id().hashCode()))
        .orElse(0);
  }

  /** Hashes a number. Like an identity hash code, the result is non-negative. */
  private static int mix(long number) {
    long bits = (number ^ (number >>> 32)) * GOLDEN_RATIO;
    return (int) (((bits ^ (bits >>> 29)) * GOLDEN_RATIO) >>> 33);
  }

  /**
   * A set whose iteration order depends on the seed and the running node. As in the JDK's immutable
   * sets, only the starting point and the direction vary.
   */
  private static final class RotatedSet<E> extends AbstractSet<E> implements Serializable {
    private static final long serialVersionUID = 1L;

    private final transient Set<E> set;
    private final transient List<E> inOrder;

    RotatedSet(Set<E> set, List<E> inOrder) {
      this.set = set;
      this.inOrder = inOrder;
    }

    @Override
    public Iterator<E> iterator() {
      int salt = salt();
      List<E> rotated = new ArrayList<>(inOrder);
      Collections.rotate(rotated, salt / 2);
      if (salt % 2 == 1) {
        Collections.reverse(rotated);
      }
      return rotated.iterator();
    }

    @Override
    public boolean contains(Object element) {
      return set.contains(element);
    }

    @Override
    public int size() {
      return inOrder.size();
    }

    private Object writeReplace() {
      return new LinkedHashSet<>(this);
    }
  }

  private static final class RotatedMap<K, V> extends AbstractMap<K, V> implements Serializable {
    private static final long serialVersionUID = 1L;

    private final transient Map<K, V> map;
    private final transient Set<Entry<K, V>> entries;

    RotatedMap(Map<K, V> map, List<Entry<K, V>> inOrder) {
      this.map = map;
      entries = new RotatedSet<>(map.entrySet(), inOrder);
    }

    @Override
    public Set<Entry<K, V>> entrySet() {
      return entries;
    }

    @Override
    public boolean containsKey(Object key) {
      return map.containsKey(key);
    }

    @Override
    public V get(Object key) {
      return map.get(key);
    }

    private Object writeReplace() {
      return new LinkedHashMap<>(this);
    }
  }
}
