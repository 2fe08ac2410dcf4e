package glomers.workbench.threads;

/** The vector clock of one thread. Not thread-safe. */
public final class ThreadClock {
  private final int thread;
  private final VectorClock clock = new VectorClock();

  /**
   * Creates a clock in which the thread's own time is 1.
   *
   * @param thread the thread's index, starting at 0
   */
  public ThreadClock(int thread) {
    this.thread = thread;
    clock.tick(thread);
  }

  public int thread() {
    return thread;
  }

  public int time() {
    return clock.time(thread);
  }

  /**
   * Whether an action of thread {@code other} happens before this thread's next action. {@code
   * time} is the other thread's local time when it acted.
   */
  public boolean isOrderedAfter(int other, int time) {
    return other == thread || clock.time(other) >= time;
  }

  /** Merges the given clock into this one, as when this thread acquires a lock. */
  public void join(VectorClock other) {
    clock.join(other);
  }

  /**
   * Returns a snapshot of this clock for other threads to {@link #join}. Then advances this
   * thread's time, so that the snapshot excludes later actions.
   */
  public VectorClock release() {
    VectorClock released = clock.copy();
    clock.tick(thread);
    return released;
  }
}
