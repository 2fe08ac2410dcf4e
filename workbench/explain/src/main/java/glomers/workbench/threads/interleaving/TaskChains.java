package glomers.workbench.threads.interleaving;

import glomers.workbench.cluster.SmallCluster;
import java.util.concurrent.TimeUnit;

/**
 * Counts the timers that keep repeating, by following which task schedules which. A pending timer
 * alone proves nothing: it may fire once, or be the timeout of an RPC. Each instance serves one
 * run.
 */
final class TaskChains {
  /** The budget of a run in which chains are counted. */
  static final int MAX_TASKS = 30_000;

  private static final long SETTLE_MILLIS = 2_000;
  private static final long WATCH_MILLIS = TimeUnit.DAYS.toMillis(365);
  private static final int MIN_LENGTH = 10;

  private boolean isCounting;
  private Link running; // null until counting begins

  /** A scheduled task, which continues the chain of the task that scheduled it. */
  private final class Link implements Runnable {
    final Link first = running == null ? this : running.first;
    final int length = running == null ? 1 : running.length + 1;
    private final Runnable code;

    Link(Runnable code) {
      this.code = code;
    }

    @Override
    public void run() {
      running = isCounting ? this : null;
      code.run();
    }
  }

  /** Returns the code to schedule for a delivery or a timer. */
  Runnable link(Runnable code) {
    return new Link(code);
  }

  /** Runs the cluster for a long time, and returns the number of chains that have not ended. */
  int countEndless(SmallCluster cluster) {
    cluster.advance(SETTLE_MILLIS);
    isCounting = true;
    cluster.advance(WATCH_MILLIS);
    return (int)
        cluster.waiting().stream()
            .map(task -> (Link) task.code())
            .filter(link -> link.length >= MIN_LENGTH)
            .map(link -> link.first)
            .distinct()
            .count();
  }
}
