package glomers.common.io;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Runs tasks in order on one thread, and limits the memory that they hold. Thread-safe. */
final class BoundedExecutor {
  private static final int CAPACITY_BYTES = 16 << 20;

  // The semaphore is fair, because small tasks could otherwise starve a large one.
  private final Semaphore room = new Semaphore(CAPACITY_BYTES, true);
  private final ThreadPoolExecutor executor =
      new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
  private volatile Thread thread; // null until the first task

  BoundedExecutor(String name) {
    executor.setThreadFactory(
        task -> thread = Thread.ofPlatform().name(name).daemon().unstarted(task));
    executor.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
  }

  /** Queues a task that holds this much memory. Blocks until there is room, even if interrupted. */
  void execute(int bytes, Runnable task) {
    int permits = Math.min(bytes, CAPACITY_BYTES); // a larger task runs alone
    room.acquireUninterruptibly(permits);
    executor.execute(() -> {
      try {
        task.run();
      } finally {
        room.release(permits);
      }
    });
  }

  /** Whether a caller of {@link #execute} is waiting for room. */
  boolean isFull() {
    return room.hasQueuedThreads();
  }

  /** Whether a task is waiting for its turn. */
  boolean hasQueuedTasks() {
    return !executor.getQueue().isEmpty();
  }

  /** Returns the number of tasks that are queued or running. */
  int unfinished() {
    return executor.getQueue().size() + executor.getActiveCount();
  }

  Thread thread() {
    return thread;
  }

  /** Discards all future tasks, and returns whether the others finish within the timeout. */
  boolean finish(long timeoutMillis) throws InterruptedException {
    executor.shutdown();
    return executor.awaitTermination(timeoutMillis, TimeUnit.MILLISECONDS);
  }
}
