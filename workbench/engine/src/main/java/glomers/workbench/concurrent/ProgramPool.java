package glomers.workbench.concurrent;

import java.lang.reflect.InvocationTargetException;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for {@link ThreadPoolExecutor}. Its threads are simulated, and so is the time for which
 * an idle one waits.
 */
public class ProgramPool extends ThreadPoolExecutor {
  private final NodeThreads node = NodeThreads.current();
  private final BlockingQueue<Runnable> queue;

  public ProgramPool(int core, int max, long idle, TimeUnit unit, BlockingQueue<Runnable> queue) {
    this(core, max, idle, unit, queue, new AbortPolicy());
  }

  public ProgramPool(
      int core,
      int max,
      long idle,
      TimeUnit unit,
      BlockingQueue<Runnable> queue,
      ThreadFactory factory) {
    this(core, max, idle, unit, queue, factory, new AbortPolicy());
  }

  public ProgramPool(
      int core,
      int max,
      long idle,
      TimeUnit unit,
      BlockingQueue<Runnable> queue,
      RejectedExecutionHandler handler) {
    this(core, max, idle, unit, queue, ThreadCalls.defaultThreadFactory(), handler);
  }

  @SuppressWarnings("this-escape") // the factory is first used for a task
  public ProgramPool(
      int core,
      int max,
      long idle,
      TimeUnit unit,
      BlockingQueue<Runnable> queue,
      ThreadFactory factory,
      RejectedExecutionHandler handler) {
    super(
        core,
        max,
        idle,
        unit,
        inVirtualTime(Objects.requireNonNull(queue, "workQueue"), max),
        handler);
    this.queue = queue;
    super.setThreadFactory(new Workers(this, factory));
  }

  /** Returns the queue that the superclass uses, whose {@code poll} has a simulated timeout. */
  private static BlockingQueue<Runnable> inVirtualTime(BlockingQueue<Runnable> queue, int max) {
    ThreadObserver observer = NodeThreads.current().observer;
    return Workers.queue((_, method, arguments) -> {
      try {
        return method.getName().equals("poll") && arguments != null
            ? awaitTask(queue, (long) arguments[0], max)
            : method.invoke(queue, arguments);
      } catch (InvocationTargetException e) {
        throw e.getCause();
      } finally {
        observer.acquires(queue); // the program may have put a task into the queue itself
      }
    });
  }

  private static Runnable awaitTask(BlockingQueue<Runnable> queue, long nanos, int max)
      throws InterruptedException {
    if (!NodeThreads.current().observer.allowsSpareThreads()) {
      return max == 1 ? queue.take() : queue.poll(); // the only thread stays, and orders its tasks
    }
    Runnable[] task = {queue.poll()};
    if (task[0] == null && nanos > 0) {
      Timeouts.within(nanos, Alarm.Kind.IDLE, queue, () -> task[0] = queue.take());
    }
    return task[0];
  }

  @Override
  public void execute(Runnable task) {
    node.observer.releases(this);
    Workers.mayReject(this, () -> super.execute(task));
    // Counting the active threads takes as long as there are threads.
    if (!queue.isEmpty() && queue.size() > super.getPoolSize() - super.getActiveCount()) {
      node.observer.queues();
    }
  }

  @Override
  public BlockingQueue<Runnable> getQueue() {
    return queue;
  }

  @Override
  public void setThreadFactory(ThreadFactory factory) {
    super.setThreadFactory(new Workers(this, factory));
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
    return Timeouts.until(unit.toNanos(time), this, super::isTerminated);
  }

  @Override
  public String toString() {
    return Workers.describe(super.toString());
  }
}
