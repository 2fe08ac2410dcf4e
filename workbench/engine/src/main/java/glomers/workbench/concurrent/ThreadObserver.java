package glomers.workbench.concurrent;

/** Follows the threads of simulated nodes. Confined to the simulation's threads. */
public interface ThreadObserver {
  /** The running code starts a thread. */
  default void starts(SimulatedThread thread) {}

  /** Runs a thread's turn, which lasts until the thread waits or ends. */
  default void runs(SimulatedThread thread, Runnable turn) {
    turn.run();
  }

  /** The running code gives a task to an executor whose threads are all busy. */
  default void queues() {}

  /** Whether a pool may keep a spare thread for its next task. */
  default boolean allowsSpareThreads() {
    return true;
  }

  /** What the running code has done so far happens before each later {@link #acquires}. */
  default void releases(Object channel) {}

  default void acquires(Object channel) {}
}
