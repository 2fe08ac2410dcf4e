package glomers.workbench.instrumentation;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * A table of lazily created values, keyed by an object and a part of it, such as a field. Objects
 * are compared by identity, and parts with {@code equals}. Not thread-safe.
 */
public final class IdentityTable<V> {
  private final IdentityHashMap<Object, Map<Object, V>> values = new IdentityHashMap<>();
  private final Supplier<V> initial;

  public IdentityTable(Supplier<V> initial) {
    this.initial = initial;
  }

  public V get(Object owner, Object part) {
    return values
        .computeIfAbsent(owner, any -> new HashMap<>())
        .computeIfAbsent(part, any -> initial.get());
  }
}
