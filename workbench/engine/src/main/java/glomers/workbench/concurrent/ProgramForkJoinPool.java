package glomers.workbench.concurrent;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for {@link ForkJoinPool}, and passes its tasks to a {@link StealingPool}. The
 * superclass never gets one.
 */
public class ProgramForkJoinPool extends ForkJoinPool {
  private final StealingPool pool;

  public ProgramForkJoinPool() {
    this(JvmCalls.PROCESSORS);
  }

  public ProgramForkJoinPool(int size) {
    NodeThreads node = NodeThreads.current();
    this(size, new StealingPool(node, "ForkJoinPool-" + (node.count("ForkJoinPool") + 1), size));
  }

  ProgramForkJoinPool(int size, StealingPool pool) {
    super(size);
    this.pool = pool;
  }

  @Override
  public void execute(Runnable task) {
    pool.execute(task);
  }

  @Override
  public void execute(ForkJoinTask<?> task) {
    pool.execute(task::quietlyInvoke);
  }

  @Override
  public <T> ForkJoinTask<T> submit(ForkJoinTask<T> task) {
    pool.execute(task::quietlyInvoke);
    return task;
  }

  @Override
  public <T> ForkJoinTask<T> submit(Callable<T> task) {
    return submit(ForkJoinTask.adaptInterruptible(task));
  }

  @Override
  public <T> ForkJoinTask<T> submit(Runnable task, T result) {
    return submit(ForkJoinTask.adaptInterruptible(task, result));
  }

  @Override
  public ForkJoinTask<?> submit(Runnable task) {
    return submit(task, null);
  }

  @Override
  public <T> T invoke(ForkJoinTask<T> task) {
    return submit(task).join();
  }

  @Override
  public <T> List<Future<T>> invokeAll(Collection<? extends Callable<T>> tasks)
      throws InterruptedException {
    return pool.invokeAll(tasks);
  }

  @Override
  public <T> T invokeAny(Collection<? extends Callable<T>> tasks)
      throws InterruptedException, ExecutionException {
    return pool.invokeAny(tasks);
  }

  @Override
  public int getPoolSize() {
    return pool.isTerminated() ? 0 : pool.mostThreads;
  }

  /** Here, each task runs on another thread than the one that has submitted it. */
  @Override
  public long getStealCount() {
    return pool.taken;
  }

  @Override
  public void shutdown() {
    pool.shutdown();
  }

  @Override
  public List<Runnable> shutdownNow() {
    return pool.shutdownNow();
  }

  @Override
  public boolean isShutdown() {
    return pool.isShutdown();
  }

  @Override
  public boolean isTerminated() {
    return pool.isTerminated();
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
    return pool.awaitTermination(time, unit);
  }

  @Override
  public void close() {
    pool.shutdown();
    if (pool.isShutdown()) { // the common pool never ends
      pool.close();
    }
  }

  /** The JDK's text has an identity hash code. */
  @Override
  public String toString() {
    return "ForkJoinPool";
  }
}
