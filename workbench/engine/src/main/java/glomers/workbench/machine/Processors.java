package glomers.workbench.machine;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Measures whether this machine's processors are available to the workbench. */
public final class Processors {
  /**
   * The machine counts as busy if the workbench gets at most this share of processor time. With one
   * competing program per processor, the share would be 0.5.
   */
  private static final double BUSY_THRESHOLD = 0.6;

  private static final long MEASUREMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private Processors() {}

  /**
   * Whether other programs, other containers or a quota take away much of the processor time.
   * Measures this by spinning one thread per processor for 0.3 s.
   */
  public static boolean areBusy() {
    Executor ownThread = task -> Daemon.start("processor-share", task::run);
    List<CompletableFuture<Double>> shares =
        Stream.generate(() -> CompletableFuture.supplyAsync(Processors::measureShare, ownThread))
            .limit(Runtime.getRuntime().availableProcessors())
            .toList();
    return shares.stream().mapToDouble(CompletableFuture::join).sum()
        <= BUSY_THRESHOLD * shares.size();
  }

  /**
   * Spins briefly, and returns the fraction of a processor that this thread received, or 1 if that
   * can't be measured.
   */
  private static double measureShare() {
    ThreadMXBean clock = ManagementFactory.getThreadMXBean();
    if (!clock.isCurrentThreadCpuTimeSupported()) {
      return 1;
    }
    long begin = System.nanoTime();
    long used = clock.getCurrentThreadCpuTime();
    long now = begin;
    while (now - begin < MEASUREMENT_NANOS) {
      now = System.nanoTime();
    }
    return (clock.getCurrentThreadCpuTime() - used) / (double) (now - begin);
  }
}
