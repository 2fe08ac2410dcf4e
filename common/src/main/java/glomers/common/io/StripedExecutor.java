package glomers.common.io;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * Distributes tasks by key over a few threads, the stripes. Tasks of one key run one after another,
 * in order. Tasks of different keys may run concurrently.
 *
 * <p>With the sender as the key, a client's {@code read} never overtakes its own {@code broadcast}.
 * Waking a thread costs more than most tasks do, so tasks are handed over in batches. Not
 * thread-safe: one thread adds all tasks.
 */
final class StripedExecutor {
  private static final int MAX_BATCH = 100; // tasks
  private static final int MAX_BATCH_BYTES = 1 << 20; // the last task may exceed it
  private static final int OVERHEAD_BYTES = 160; // memory per task besides its data
  private static final long POLL_MILLIS = 50;

  /**
   * Queue capacity per stripe. While it is full, {@link #add} and {@link #handOver} block. A batch
   * that is larger needs the whole capacity.
   */
  static final int CAPACITY_BYTES = 16 << 20;

  private final List<Stripe> stripes = new ArrayList<>();
  private long stalledMillis; // how long close has waited since a task last finished
  private long lastUnfinished; // at the last poll of close

  StripedExecutor(int count) {
    for (int i = 0; i < count; i++) {
      stripes.add(new Stripe());
    }
  }

  /**
   * Adds a task, which may stay in its batch until {@link #handOver}.
   *
   * @param bytes the size of the task's data
   */
  void add(Object key, int bytes, Runnable task) {
    stripes.get(Math.floorMod(key.hashCode(), stripes.size())).add(bytes, task);
  }

  /** Hands every batch to its stripe. To be called before waiting for more input. */
  void handOver() {
    stripes.forEach(Stripe::handOver);
  }

  /**
   * Runs the queued tasks and accepts no more. Returns early if no task has finished for {@code
   * patienceMillis}. The tasks keep running then, and a further call continues the same wait.
   *
   * @param isExcused stops that clock while it is true of any stripe's thread
   * @return the threads that have not finished their tasks
   */
  List<Thread> close(long patienceMillis, Predicate<Thread> isExcused) throws InterruptedException {
    handOver();
    stripes.forEach(stripe -> stripe.executor.shutdown());
    for (Stripe stripe : stripes) {
      while (stalledMillis < patienceMillis
          && !stripe.executor.awaitTermination(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
        long unfinished = unfinished();
        if (unfinished != lastUnfinished) {
          lastUnfinished = unfinished;
          stalledMillis = 0;
        } else if (busyThreads().stream().noneMatch(isExcused)) {
          stalledMillis += POLL_MILLIS;
        }
      }
    }
    return busyThreads();
  }

  /** Returns the number of tasks that were handed over and have not finished. */
  long unfinished() {
    long unfinished = 0;
    for (Stripe stripe : stripes) {
      unfinished += stripe.added - stripe.finished.get();
    }
    return unfinished;
  }

  /** Reports what a task throws as uncaught, but lets the rest of its batch run. */
  private static void runIsolated(Runnable task) {
    try {
      task.run();
    } catch (Throwable e) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    }
  }

  private List<Thread> busyThreads() {
    List<Thread> busy = new ArrayList<>();
    for (Stripe stripe : stripes) {
      if (!stripe.executor.isTerminated()) {
        busy.add(stripe.thread);
      }
    }
    return busy;
  }

  private static final class Stripe {
    // Each stripe counts for itself, because a shared counter would slow the threads down.
    private final AtomicLong finished = new AtomicLong();
    private final ExecutorService executor = Executors.newSingleThreadExecutor(this::daemon);
    private final Semaphore room = new Semaphore(CAPACITY_BYTES);
    private List<Runnable> batch = new ArrayList<>();
    private int batchBytes;
    private long added;
    private volatile Thread thread; // null until the first batch

    void add(int bytes, Runnable task) {
      batch.add(task);
      batchBytes += bytes + OVERHEAD_BYTES;
      if (batch.size() == MAX_BATCH || batchBytes >= MAX_BATCH_BYTES) {
        handOver();
      }
    }

    void handOver() {
      if (!batch.isEmpty()) {
        List<Runnable> tasks = batch;
        int bytes = Math.min(batchBytes, CAPACITY_BYTES);
        batch = new ArrayList<>();
        batchBytes = 0;
        added += tasks.size();
        room.acquireUninterruptibly(bytes);
        executor.execute(() -> {
          try {
            for (Runnable task : tasks) {
              runIsolated(task);
              finished.incrementAndGet();
            }
          } finally {
            room.release(bytes);
          }
        });
      }
    }

    private Thread daemon(Runnable task) {
      thread = new Thread(task, "stripe");
      thread.setDaemon(true);
      return thread;
    }
  }
}
