package glomers.workbench.threads.races;

import glomers.workbench.instrumentation.ArrayRange;
import glomers.workbench.instrumentation.Field;
import glomers.workbench.instrumentation.LibraryCall;
import glomers.workbench.instrumentation.MethodEffects;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.instrumentation.ThreadSafety;
import glomers.workbench.instrumentation.Views;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Works out which field, array element or part of a collection each operation accesses, and reports
 * the access to {@link RaceCandidates}. Not thread-safe.
 */
final class AccessedState {
  /** The number of leading array elements to track, as a sample of the whole array. */
  private static final int MAX_ELEMENTS = 1_000;

  private final List<Site> sites;
  private final LogicalThreads threads;
  private final Views views;
  private final IdentityHashMap<Object, NamedState> names = new IdentityHashMap<>();
  private final IdentityHashMap<Object, NamedState> localNames = new IdentityHashMap<>();
  private final RaceCandidates candidates = new RaceCandidates();

  AccessedState(List<Site> sites, LogicalThreads threads, Views views) {
    this.sites = sites;
    this.threads = threads;
    this.views = views;
  }

  RaceCandidates candidates() {
    return candidates;
  }

  /** Remembers the first field that holds an object, so that race reports can name the object. */
  void name(Object value, Field field) {
    Object state = views.backingObject(value);
    if (ThreadSafety.of(state) != ThreadSafety.OTHER) {
      boolean isMereWrapper = ThreadSafety.of(value) == ThreadSafety.OTHER;
      names.putIfAbsent(state, NamedState.in(field, isMereWrapper ? state : value));
    }
  }

  /** Remembers which container holds a collection, so that race reports can name the collection. */
  void nameElement(Object collection, Object container) {
    ThreadSafety safety = ThreadSafety.of(collection);
    if ((safety == ThreadSafety.PLAIN || safety == ThreadSafety.SYNCHRONIZED)
        && names.containsKey(container)) {
      names.putIfAbsent(views.backingObject(collection), names.get(container).element(collection));
    }
  }

  void accessField(Object owner, Field field, int site, boolean writes) {
    access(owner, field.name(), new NamedState(field, field.type(), false), site, writes);
  }

  void accessElement(Object array, int index, int site) {
    if (index < MAX_ELEMENTS) {
      access(array, index, nameOf(array, site), site, sites.get(site).access().writes());
    }
  }

  /**
   * Records a call's access to an operand. Replacing the value at an existing key or index counts
   * as a write to that value, not to the collection's structure.
   */
  void accessOperand(LibraryCall call, LibraryCall.Operand operand, int site) {
    Object state = operand.state();
    boolean writes = operand.use() == LibraryCall.Use.WRITE;
    String method = call.effects().name();
    boolean isList = state instanceof ArrayList;
    boolean usesIndex =
        isList && call.receiver() == state && (method.equals("get") || method.equals("set"));
    if (operand.isReceiver() && (usesIndex || call.usesExistingKey())) {
      boolean replaces =
          usesIndex
              ? writes
              : call.effects().onExistingKey() == MethodEffects.ExistingKeyEffect.REPLACES_VALUE;
      access(state, CollectionPart.WHOLE, site, false);
      access(state, call.arguments()[1], site, replaces);
      if (replaces) {
        access(state, CollectionPart.ALL_VALUES, site, true);
      }
    } else if (operand.use() == LibraryCall.Use.READ || writes) {
      boolean iterates =
          !operand.isReceiver()
              || call.effects().iterates()
              || (isList && !method.equals("size") && !method.equals("isEmpty"));
      access(state, operand.elements(), writes, iterates, site);
    }
    if (!usesIndex && call.usesPositions(operand)) {
      access(state, CollectionPart.POSITIONS, site, writes);
    }
  }

  /** Records a read or write of a collection, or of a range of array elements. */
  private void access(
      Object state, ArrayRange elements, boolean writes, boolean iterates, int site) {
    for (int i = elements.from(); i < Math.min(elements.to(), MAX_ELEMENTS); i++) {
      access(state, i, site, writes);
    }
    if (!state.getClass().isArray()) {
      access(state, CollectionPart.WHOLE, site, writes);
      if (iterates) {
        access(state, CollectionPart.ALL_VALUES, site, false);
      }
    }
  }

  private void access(Object state, Object part, int site, boolean writes) {
    ThreadSafety safety = ThreadSafety.of(state);
    if (safety.needsLock() || safety == ThreadSafety.SYNCHRONIZED) {
      access(state, part, nameOf(state, site), site, writes);
    }
  }

  /** An object that no field holds is named after the line that has first used it. */
  private NamedState nameOf(Object state, int site) {
    NamedState named = names.get(state);
    return named != null
        ? named
        : localNames.computeIfAbsent(
            state, _ -> NamedState.local(sites.get(site).location(), state));
  }

  private void access(Object owner, Object part, NamedState state, int site, boolean writes) {
    LogicalThread thread = threads.running();
    if (thread != null) {
      candidates.add(
          owner,
          part,
          state,
          new RecordedAccess(
              thread, thread.clock.time(), sites.get(site), writes, threads.locks()));
    }
  }
}
