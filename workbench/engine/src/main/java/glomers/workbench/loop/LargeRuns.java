package glomers.workbench.loop;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Lets large simulations take turns, so that the memory that many seeds need does not grow with the
 * number of processors. Small ones never wait. Thread-safe.
 */
public final class LargeRuns {
  /** A run is large once it has this many pending events, which take about 50 MB. */
  static final int MIN_EVENTS = 100_000;

  /** The share of the heap for each large run. A million pending RPCs need most of it. */
  private static final long BYTES_EACH = 3L << 30;

  private static final long MAX_RUNS = Math.max(1, Runtime.getRuntime().maxMemory() / BYTES_EACH);
  private static final Set<EventLoop> ADMITTED = new LinkedHashSet<>(); // guarded by itself

  private LargeRuns() {}

  /** Waits until a loop may continue, or has been stopped. */
  static void admit(EventLoop loop) throws InterruptedException {
    synchronized (ADMITTED) {
      while (!loop.isStopped() && !ADMITTED.contains(loop)) {
        if (ADMITTED.size() < MAX_RUNS) {
          ADMITTED.add(loop);
        } else {
          ADMITTED.wait();
        }
      }
    }
  }

  /** Ends a loop and its turn. The loop's own thread can't do that, because it may hang. */
  public static void leave(EventLoop loop) {
    loop.stop();
    synchronized (ADMITTED) {
      ADMITTED.remove(loop);
      ADMITTED.notifyAll();
    }
  }
}
