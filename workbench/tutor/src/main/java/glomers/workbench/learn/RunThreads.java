package glomers.workbench.learn;

import glomers.workbench.machine.Daemon;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The thread pools for real-time runs, in which the nodes are processes. Thread-safe. */
final class RunThreads implements AutoCloseable {
  private static final int RUNS_PER_PROCESSOR = 4;

  /**
   * The number of threads for work that must not queue behind the parallel runs. One schedules the
   * runs and performs the {@code ALONE} runs. The other performs the {@code SILENT} run.
   */
  private static final int RESERVED_THREADS = 2;

  private static final long SHUTDOWN_TIMEOUT_SECONDS = 10;

  final ExecutorService parallel =
      executor(RUNS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  final ExecutorService reserved = executor(RESERVED_THREADS);

  /** Interrupts all threads, and waits a limited time for them to terminate. */
  @Override
  public void close() {
    parallel.shutdownNow();
    reserved.shutdownNow();
    for (ExecutorService threads : List.of(parallel, reserved)) {
      Daemon.quietly(() -> threads.awaitTermination(SHUTDOWN_TIMEOUT_SECONDS, TimeUnit.SECONDS))
          .run();
    }
  }

  /** Creates a fixed-size pool that silently discards tasks submitted after shutdown. */
  private static ExecutorService executor(int threads) {
    return new ThreadPoolExecutor(
        threads,
        threads,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        Thread.ofPlatform().daemon().name("climb-run").factory(),
        new ThreadPoolExecutor.DiscardPolicy());
  }
}
