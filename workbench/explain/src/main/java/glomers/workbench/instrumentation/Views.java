package glomers.workbench.instrumentation;

import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Set;
import java.util.Spliterator;
import java.util.stream.BaseStream;

/** Tracks views, such as a map's key set, and the objects that back them. Not thread-safe. */
public final class Views {
  /** Stream methods whose result may cover only part of the stream's source. */
  private static final Set<String> PARTIAL_VIEW_METHODS = Set.of("dropWhile", "takeWhile");

  private final IdentityHashMap<Object, Object> backingByView = new IdentityHashMap<>();
  private final Set<Object> accessOrderedMaps = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<Object> sublists = Collections.newSetFromMap(new IdentityHashMap<>());
  private boolean nextIsAccessOrdered;

  /**
   * Records that {@code arguments[0]} backs the result, if the result is a view. Array slices such
   * as {@code Arrays.stream(array, 0, n)} are ignored, because other threads may safely write the
   * rest of the array. Any numeric argument is assumed to select a slice.
   */
  public void add(MethodEffects call, Object[] arguments, Object result) {
    if (!call.returnsView() || result == null || arguments.length == 0 || arguments[0] == null) {
      return;
    }
    Object from = arguments[0];
    // A second wrapper has a lock of its own, whereas a wrapper's views share the wrapper's lock.
    boolean addsSecondLock = call.name().startsWith("synchronized") && monitor(from) != null;
    boolean isPartial =
        backingObject(from).getClass().isArray()
            && (PARTIAL_VIEW_METHODS.contains(call.name())
                || Arrays.stream(arguments).anyMatch(Number.class::isInstance));
    if (!addsSecondLock
        && result != from
        && result != backingObject(from)
        && !isPartial
        && ThreadSafety.of(backingObject(from)) != ThreadSafety.OTHER) {
      backingByView.put(result, from);
      if (call.name().equals("subList") || isSublist(from)) {
        sublists.add(result);
      }
    }
  }

  /** Whether the object is the result of {@code subList}, or a view of such a result. */
  boolean isSublist(Object object) {
    return sublists.contains(object);
  }

  /** Returns the object that ultimately backs a view. Any other object is returned unchanged. */
  public Object backingObject(Object object) {
    Object current = object;
    for (Object next = object; next != null; next = backingByView.get(next)) {
      current = next;
    }
    return current;
  }

  /** Returns the monitor that the methods of {@code object} acquire, or null if there is none. */
  public Object monitor(Object object) {
    Object monitor = null;
    boolean iterates =
        object instanceof Iterator || object instanceof Spliterator || object instanceof BaseStream;
    for (Object current = iterates ? null : object;
        current != null;
        current = backingByView.get(current)) {
      monitor = ThreadSafety.of(current) == ThreadSafety.SYNCHRONIZED ? current : monitor;
    }
    return monitor;
  }

  /** Records the {@code accessOrder} argument of the {@code LinkedHashMap} being constructed. */
  public void setNextMapOrder(boolean accessOrder) {
    nextIsAccessOrdered = accessOrder;
  }

  public void mapCreated(Object map) {
    if (nextIsAccessOrdered) {
      accessOrderedMaps.add(map);
    }
  }

  /**
   * Whether the call modifies {@code state}. This includes {@code get} on an access-ordered map,
   * which reorders the entries, and any call on a {@link ThreadSafety#SCRATCH} object.
   */
  public boolean writes(MethodEffects call, Object state) {
    return call.writes()
        || (call.name().startsWith("get") && accessOrderedMaps.contains(state))
        || (state != null && ThreadSafety.of(state) == ThreadSafety.SCRATCH);
  }
}
