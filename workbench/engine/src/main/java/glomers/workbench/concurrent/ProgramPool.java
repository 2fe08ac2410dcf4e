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

  public ProgramPool(
      int core,
      int max,
      long idle,
      TimeUnit unit,
      BlockingQueue<Runnable> queue,
      ThreadFactory factory,
      RejectedExecutionHandler handler) {
    super(
        core, max, 0, unit, queue, task -> ProgramThread.behind(factory.newThread(task)), handler);
  }

  @Override
  public void execute(Runnable task) {
    node.observer.releases(task);
    super.execute(task);
    if (getQueue().size() > getPoolSize() - getActiveCount()) {
      node.observer.queues();
    }
  }

  @Override
  protected void beforeExecute(Thread thread, Runnable task) {
    node.observer.acquires(task);
    if (getMaximumPoolSize() == 1) {
      node.observer.acquires(this); // the previous task may have had another thread
    }
  }

  @Override
  protected void afterExecute(Runnable task, Throwable thrown) {
    node.observer.releases(task);
    node.observer.releases(this);
  }

  @Override
  public void allowCoreThreadTimeOut(boolean allows) {}

  @Override
  protected void terminated() {
    ended.countDown();
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
    WaitCalls.within(unit.toNanos(time), this, ended::await);
    node.observer.acquires(this);
    return isTerminated();
  }

  /** The JDK's text has an identity hash code, and ends up in the message of a rejection. */
  @Override
  public String toString() {
    return "ThreadPoolExecutor";
  }
}
