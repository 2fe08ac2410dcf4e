package glomers.workbench.learn;

import glomers.workbench.machine.Daemon;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The threads that wait for the runs of a climb. Thread-safe. */
final class RunThreads implements AutoCloseable {
  /** Runs at the same time, for each processor. */
  private static final int PER_PROCESSOR = 4;

  /** One thread begins the runs, and then makes those that are alone; the other is for silence. */
  private static final int OTHERS = 2;

  private static final long END_SECONDS = 10;

  private final ExecutorService together =
      executor(PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  private final ExecutorService others = executor(OTHERS);

  /** Makes a run beside others, when its turn comes. */
  void together(Runnable run) {
    together.execute(run);
  }

  /** Does something on a thread that those runs leave free. */
  void apart(Runnable task) {
    others.execute(task);
  }

  /** Interrupts them, and waits for their end. */
  @Override
  public void close() {
    together.shutdownNow();
    others.shutdownNow();
    for (ExecutorService threads : List.of(together, others)) {
      Daemon.quietly(() -> threads.awaitTermination(END_SECONDS, TimeUnit.SECONDS)).run();
    }
  }

  /** Once it is shut down, it ignores tasks. */
  private static ExecutorService executor(int threads) {
    return new ThreadPoolExecutor(
        threads,
        threads,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(),
        RunThreads::thread,
        new ThreadPoolExecutor.DiscardPolicy());
  }

  private static Thread thread(Runnable task) {
    Thread thread = new Thread(task, "climb-run");
    thread.setDaemon(true);
    return thread;
  }
}
