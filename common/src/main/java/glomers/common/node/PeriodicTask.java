package glomers.common.node;

import java.time.Duration;

/** A task of {@link Node#every}. Each run sets the timer for the next one. Thread-safe. */
final class PeriodicTask implements Environment.Timer {
  private final NodeRuntime runtime;
  private final Duration interval;
  private final Runnable task;
  private Environment.Timer timer; // null before init; guarded by this
  private volatile boolean cancelled;

  PeriodicTask(NodeRuntime runtime, Duration interval, Runnable task) {
    this.runtime = runtime;
    this.interval = interval;
    this.task = task;
  }

  synchronized void scheduleNext() {
    if (!cancelled) {
      timer = runtime.node().runLater(interval, this::run);
    }
  }

  /** Runs the task without holding the lock, so that {@link #cancel} never waits for it. */
  private void run() {
    if (!cancelled) {
      try {
        runtime.failures.runTask(task, true);
      } finally {
        scheduleNext(); // even after an Error, which only the environment catches
      }
    }
  }

  @Override
  public synchronized void cancel() {
    cancelled = true;
    if (timer != null) {
      timer.cancel();
    }
  }
}
