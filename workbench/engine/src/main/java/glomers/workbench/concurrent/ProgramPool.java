package glomers.workbench.concurrent;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for {@link ThreadPoolExecutor}. Its threads are simulated. A spare thread ends as soon
 * as it is idle, because the JDK would measure that time with the machine's clock.
 */
public class ProgramPool extends ThreadPoolExecutor {
  private final NodeThreads node = NodeThreads.current();
  private final CountDownLatch ended = new CountDownLatch(1);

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
    // A pool with one thread keeps it, so that its tasks stay ordered for the race detector.
    super(max == 1 ? 1 : core, max, 0, unit, queue, handler);
    setThreadFactory(task -> {
      ProgramThread worker = (ProgramThread) factory.newThread(task);
      worker.simulated.executor = this;
      return worker.simulated.thread;
    });
  }

  @Override
  public void execute(Runnable task) {
    node.observer.releases(this);
    super.execute(task);
    if (getQueue().size() > getPoolSize() - getActiveCount()) {
      node.observer.queues();
    }
  }

  @Override
  public void allowCoreThreadTimeOut(boolean allows) {}

  @Override
  protected void terminated() {
    ended.countDown();
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
    return WaitCalls.await(ended, time, unit);
  }

  /** The JDK's text has an identity hash code, and ends up in the message of a rejection. */
  @Override
  public String toString() {
    return "ThreadPoolExecutor";
  }
}
