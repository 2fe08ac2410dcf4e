package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for {@link ScheduledThreadPoolExecutor}. When a task is due, an alarm passes it to a
 * {@link ProgramPool}. The superclass never gets a task.
 */
public class ProgramScheduler extends ScheduledThreadPoolExecutor {
  private final NodeThreads node = NodeThreads.current();
  private final ThreadPoolExecutor pool;
  private final Set<Task<?>> delayed = new LinkedHashSet<>();
  private boolean isShutdown;

  public ProgramScheduler(int size) {
    this(size, ThreadCalls.defaultThreadFactory());
  }

  public ProgramScheduler(int size, ThreadFactory factory) {
    super(size, factory);
    pool = (ThreadPoolExecutor) ThreadCalls.newFixedThreadPool(Math.max(1, size), factory);
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return schedule(Executors.callable(task), delay, unit);
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
    return new Task<>(task, 0, false).begin(unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long delay, long period, TimeUnit unit) {
    return repeat(task, unit.toNanos(period), true).begin(unit.toNanos(delay));
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long delay, long period, TimeUnit unit) {
    return repeat(task, unit.toNanos(period), false).begin(unit.toNanos(delay));
  }

  private Task<?> repeat(Runnable task, long period, boolean isRate) {
    if (period <= 0) {
      throw new IllegalArgumentException();
    }
    return new Task<>(Executors.callable(task), period, isRate);
  }

  /** As in the JDK, the delayed tasks still run, unless they are periodic. */
  @Override
  public void shutdown() {
    isShutdown = true;
    List.copyOf(delayed).stream()
        .filter(task -> task.period > 0 || !getExecuteExistingDelayedTasksAfterShutdownPolicy())
        .forEach(it -> it.cancel(false));
    endIfDone();
  }

  private void endIfDone() {
    if (isShutdown && delayed.isEmpty()) {
      pool.shutdown();
    }
  }

  @Override
  public List<Runnable> shutdownNow() {
    isShutdown = true;
    List<Runnable> dropped = new ArrayList<>(delayed);
    List.copyOf(delayed).forEach(task -> task.cancel(false));
    dropped.addAll(pool.shutdownNow());
    return dropped;
  }

  @Override
  public boolean remove(Runnable task) {
    return task instanceof Task<?> own && delayed.contains(own) && own.cancel(false);
  }

  @Override
  public void setCorePoolSize(int size) {
    pool.setMaximumPoolSize(Math.max(size, pool.getMaximumPoolSize()));
    pool.setCorePoolSize(size);
  }

  @Override
  public BlockingQueue<Runnable> getQueue() {
    throw node.running().unsupported("looks into the queue of a scheduled executor");
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminated() {
    return pool.isTerminated();
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
    return pool.awaitTermination(time, unit);
  }

  private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {
    private final long period; // 0 if the task runs once
    private final boolean isRate;
    private Environment.Timer alarm = () -> {};
    private long due;

    Task(Callable<V> code, long period, boolean isRate) {
      super(code);
      this.period = period;
      this.isRate = isRate;
    }

    Task<V> begin(long delay) {
      if (isShutdown) {
        throw new RejectedExecutionException("the executor has been shut down");
      }
      due = node.host.nanoTime() + Math.min(delay, Long.MAX_VALUE / 2);
      node.observer.releases(pool);
      if (delay <= 0) {
        pool.execute(this);
      } else {
        delayed.add(this);
        alarm = node.after(delay, Alarm.Kind.TASK, this::submit);
      }
      return this;
    }

    private void submit() {
      due = node.host.nanoTime(); // the alarm may be late, as after a pause
      delayed.remove(this);
      pool.execute(this);
      endIfDone();
    }

    @Override
    public void run() {
      if (period == 0) {
        super.run();
      } else if (!isShutdown && runAndReset() && !isShutdown) {
        var _ = begin(isRate ? period + getDelay(TimeUnit.NANOSECONDS) : period);
      }
    }

    /** Nothing else shows that a periodic task has ended. */
    @Override
    protected void setException(Throwable thrown) {
      super.setException(thrown);
      if (period > 0 && !isCancelled()) {
        node.died(thrown, /* isTask= */ true);
      }
    }

    @Override
    protected void done() {
      if (delayed.remove(this)) {
        alarm.cancel();
        endIfDone();
      }
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due - node.host.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      return Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
    }
  }
}
