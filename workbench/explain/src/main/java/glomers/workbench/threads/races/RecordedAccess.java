package glomers.workbench.threads.races;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.instrumentation.Site;
import java.util.List;

/**
 * One read or write of shared state by a logical thread. Immutable.
 *
 * @param time the thread's logical time at the access
 * @param locks the locks that the thread held during the access
 */
record RecordedAccess(
    LogicalThread thread, int time, Site site, boolean writes, List<HeldLock> locks) {

  /** Whether this access happens before the given thread's current action. */
  boolean happenedBefore(LogicalThread current) {
    return current.clock.isOrderedAfter(thread.clock.thread(), time);
  }

  /** Whether both accesses were made while holding locks, but with no lock in common. */
  boolean hasLocksDisjointFrom(RecordedAccess other) {
    return !locks.isEmpty() && !other.locks.isEmpty() && locks.stream().noneMatch(other::holds);
  }

  boolean holds(HeldLock wanted) {
    return locks.stream().anyMatch(held -> held.lock() == wanted.lock());
  }

  SourceLocation location() {
    return site.location();
  }
}
