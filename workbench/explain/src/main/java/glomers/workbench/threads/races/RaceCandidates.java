package glomers.workbench.threads.races;

import glomers.workbench.instrumentation.Field;
import glomers.workbench.instrumentation.IdentityTable;
import glomers.workbench.instrumentation.ThreadSafety;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Finds conflicting accesses that are not ordered by happens-before. Not thread-safe. */
final class RaceCandidates {
  private final IdentityTable<LastAccesses> accesses = new IdentityTable<>(LastAccesses::new);
  private final IdentityTable<List<Object>> differingValues = new IdentityTable<>(ArrayList::new);
  private final Map<Field, RaceCandidate> candidates = new LinkedHashMap<>();

  /** Returns the candidates in the order in which they were found, at most one per field. */
  Collection<RaceCandidate> all() {
    return candidates.values();
  }

  /**
   * Records that a write to a field replaced a non-null reference or stored a mutable object. Such
   * a write is not harmless lazy initialisation, so it can cause a race.
   */
  void addDifferingValue(Object owner, Field field, Object value) {
    differingValues.get(owner, field.name()).add(value);
  }

  /**
   * Records an access, and checks whether it races with earlier accesses by other threads.
   *
   * @param part the field name, index, key or {@link CollectionPart} accessed in {@code owner}
   * @param state the state's name in a race report
   */
  void add(Object owner, Object part, NamedState state, RecordedAccess access) {
    boolean isField = access.site().field() != null;
    LastAccesses known = accesses.get(owner, part);
    for (RecordedAccess other : known.add(access)) {
      // Two writes to a field are not reported, because it may be a counter that is never read.
      // Lazy initialisation is harmless if all threads would store equivalent immutable values.
      boolean bothWrite = access.writes() && other.writes();
      boolean isLazyInitialization =
          isField && known.writeCount < 2 && differingValues.get(owner, part).isEmpty();
      boolean harmless =
          (isField && bothWrite)
              || isLazyInitialization
              || (part == CollectionPart.ALL_VALUES && bothWrite);
      if (!harmless) {
        boolean publishes =
            isField
                && differingValues.get(owner, part).stream()
                    .limit(1)
                    .anyMatch(ThreadSafety::hasMutableField);
        candidates.merge(
            state.field(), RaceCandidate.of(state, other, access, publishes), RaceCandidate::merge);
      }
    }
  }

  /** Each thread's last read and last write of one piece of state. Not thread-safe. */
  private static final class LastAccesses {
    private final List<RecordedAccess> last = new ArrayList<>();
    private int writeCount;

    /** Records an access, and returns the other threads' accesses that race with it. */
    List<RecordedAccess> add(RecordedAccess access) {
      writeCount += access.writes() ? 1 : 0;
      List<RecordedAccess> unordered = new ArrayList<>();
      int same = -1;
      for (int i = 0; i < last.size(); i++) {
        RecordedAccess earlier = last.get(i);
        if (earlier.thread() == access.thread()) {
          same = earlier.writes() == access.writes() ? i : same;
        } else if ((earlier.writes() || access.writes())
            && !earlier.happenedBefore(access.thread())) {
          unordered.add(earlier);
        }
      }
      if (same < 0) {
        last.add(access);
      } else {
        last.set(same, access);
      }
      return unordered;
    }
  }
}
