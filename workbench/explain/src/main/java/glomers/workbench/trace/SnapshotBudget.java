package glomers.workbench.trace;

/** Limits how many objects the snapshots of one replay may copy. Not thread-safe. */
final class SnapshotBudget {
  /**
   * The number of objects that one event may copy before snapshots are suspended. Without this
   * limit, copying in a long loop could trigger the handler timeout.
   */
  private static final int MAX_COPIED_PER_EVENT = 30_000;

  /** The number of objects that a run may copy before snapshots are reduced to one per event. */
  private static final int SOFT_COPY_LIMIT = 400_000;

  /** The number of objects that a run may copy before its recording is abandoned. */
  private static final int HARD_COPY_LIMIT = 1_500_000;

  private long copiedInEvent;
  private long copied;

  void spend(long objects) {
    copiedInEvent += objects;
    copied += objects;
  }

  /** Renews the allowance for one event. The limits for the run still apply. */
  void renew() {
    copiedInEvent = 0;
  }

  /** Whether a snapshot may be taken in the middle of an event. */
  boolean allowsSnapshot() {
    return copiedInEvent <= MAX_COPIED_PER_EVENT && copied <= SOFT_COPY_LIMIT;
  }

  /**
   * Whether only the event's allowance is used up, so that {@link #renew} would allow snapshots.
   */
  boolean isSuspended() {
    return copiedInEvent > MAX_COPIED_PER_EVENT && copied <= SOFT_COPY_LIMIT;
  }

  /** Whether not even the end of an event may have a snapshot. */
  boolean isExhausted() {
    return copied > HARD_COPY_LIMIT;
  }
}
