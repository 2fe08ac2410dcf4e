package glomers.workbench.threads.interleaving;

import java.util.List;

/**
 * A point in a run, just before an access to shared state, at which the scheduler can switch to
 * another thread. Immutable.
 *
 * @param thread the number of the thread that reached this point
 * @param site the number of the site in the program that performs the access
 * @param locks the locks that the thread holds
 * @param runnableOthers a bit mask of the other threads that could run instead
 * @param hasOldValue whether the thread is about to read a field and could see its previous value
 */
record SchedulingPoint(
    int thread,
    int site,
    List<PendingAccess> accesses,
    List<Object> locks,
    int runnableOthers,
    boolean hasOldValue) {

  /** Whether the two points have conflicting accesses and no common lock keeps them apart. */
  boolean conflictsWith(SchedulingPoint other) {
    boolean conflict =
        accesses.stream()
            .anyMatch(access -> other.accesses.stream().anyMatch(access::conflictsWith));
    return conflict && locks.stream().noneMatch(other::holdsOrAwaits);
  }

  private boolean holdsOrAwaits(Object lock) {
    return locks.stream().anyMatch(held -> held == lock)
        || accesses.stream().anyMatch(access -> access.waits() && access.state() == lock);
  }
}
