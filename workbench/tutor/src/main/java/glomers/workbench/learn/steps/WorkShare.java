package glomers.workbench.learn.steps;

import glomers.workbench.run.Outcome;

/**
 * The work that the runs of one step may cause. It counts messages and bytes instead of time, so
 * every machine runs the same seeds. Not thread-safe.
 */
public final class WorkShare {
  /** This many bytes take about as long to simulate as one more message. */
  private static final long BYTES_PER_MESSAGE = 100;

  private long left;
  private long lastRun;
  private boolean hasMetStorm;

  /** Creates a share of so many short messages. */
  public WorkShare(long messages) {
    left = messages;
  }

  /** Returns the work of a run whose messages had so many bytes. */
  static long workOf(Outcome run, long bytes) {
    return run.net().servers().sent() + bytes / BYTES_PER_MESSAGE;
  }

  void spend(long work) {
    left -= work;
    lastRun = work;
  }

  /** Whether only a few more runs fit, so that a run that starts early would probably be wasted. */
  boolean isNearlySpent() {
    return left < 4 * lastRun;
  }

  /** Ends the step, because a run met a storm that a later step will explain. */
  void endForStorm() {
    hasMetStorm = true;
  }

  boolean hasMetStorm() {
    return hasMetStorm;
  }

  boolean isSpent() {
    return left < 0;
  }
}
