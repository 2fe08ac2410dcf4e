package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for {@link ScheduledThreadPoolExecutor}. The superclass would wait for the machine's
 * clock, so an alarm puts each task into its queue only when that task is due.
 */
public class ProgramScheduler extends ScheduledThreadPoolExecutor {
  private static final String ENDS_IDLE = "lets the idle threads of a scheduled executor end";

  private final NodeThreads node = NodeThreads.current();
  // The tasks that will be due, or due again. The superclass must not end before them.
  private final Set<Task<?>> coming = new LinkedHashSet<>();
  // As in the JDK, a cancelled task counts as queued until it is due.
  private final Queue<Task<?>> cancelled = new PriorityQueue<>();
  private int size;
  private long count; // of the tasks so far
  private boolean isShutdown;
  private boolean isStopped;

  public ProgramScheduler(int size) {
    this(size, new AbortPolicy());
  }

  public ProgramScheduler(int size, ThreadFactory factory) {
    this(size, factory, new AbortPolicy());
  }

  public ProgramScheduler(int size, RejectedExecutionHandler handler) {
    this(size, ThreadCalls.defaultThreadFactory(), handler);
  }

  @SuppressWarnings("this-escape") // the factory is first used for a task
  public ProgramScheduler(int size, ThreadFactory factory, RejectedExecutionHandler handler) {
    super(size == 0 ? 1 : size, handler); // the JDK, too, runs one thread if the size is 0
    this.size = size;
    super.setKeepAliveTime(0, TimeUnit.SECONDS);
    super.setThreadFactory(new Workers(this, factory));
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable code, long delay, TimeUnit unit) {
    Task<?> task = new Task<>(Executors.callable(code), 0, false);
    return add(task, decorateTask(code, task), dueAfter(delay, unit));
  }

  @Override
  public <V> ScheduledFuture<V> schedule(Callable<V> code, long delay, TimeUnit unit) {
    Task<V> task = new Task<>(code, 0, false);
    return add(task, decorateTask(code, task), dueAfter(delay, unit));
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable code, long delay, long period, TimeUnit unit) {
    return repeat(code, dueAfter(delay, unit), unit.toNanos(period), true);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable code, long delay, long period, TimeUnit unit) {
    return repeat(code, dueAfter(delay, unit), unit.toNanos(period), false);
  }

  private ScheduledFuture<?> repeat(Runnable code, long due, long period, boolean isRate) {
    if (period <= 0) {
      throw new IllegalArgumentException();
    }
    Task<?> task = new Task<>(Executors.callable(code), capped(period), isRate);
    return add(task, decorateTask(code, task), due);
  }

  /** Schedules a task for a time on the node's clock, which may have passed. */
  ScheduledFuture<?> scheduleAt(Runnable code, long due) {
    Task<?> task = new Task<>(Executors.callable(code), 0, false);
    return add(task, task, due);
  }

  private long dueAfter(long delay, TimeUnit unit) {
    return node.host.nanoTime() + capped(unit.toNanos(delay));
  }

  /** Keeps a sum of times from overflowing. */
  static long capped(long nanos) {
    return Math.clamp(nanos, 0, Long.MAX_VALUE / 4);
  }

  private <V> ScheduledFuture<V> add(Task<?> task, RunnableScheduledFuture<V> shown, long due) {
    task.shown = shown;
    if (isShutdown) {
      Workers.mayReject(this, () -> getRejectedExecutionHandler().rejectedExecution(shown, this));
    } else {
      task.begin(due);
    }
    return shown;
  }

  @Override
  public void shutdown() {
    isShutdown = true;
    cancelled.clear();
    dropUnwanted();
    endIfDone();
  }

  @Override
  public void setExecuteExistingDelayedTasksAfterShutdownPolicy(boolean runs) {
    super.setExecuteExistingDelayedTasksAfterShutdownPolicy(runs);
    dropUnwanted();
  }

  @Override
  public void setContinueExistingPeriodicTasksAfterShutdownPolicy(boolean runs) {
    super.setContinueExistingPeriodicTasksAfterShutdownPolicy(runs);
    dropUnwanted();
  }

  private void dropUnwanted() {
    List.copyOf(coming).stream().filter(Task::isUnwanted).forEach(it -> it.cancel(false));
  }

  private void endIfDone() {
    if (isShutdown && coming.isEmpty()) {
      super.shutdown();
    }
  }

  @Override
  public List<Runnable> shutdownNow() {
    isShutdown = true;
    isStopped = true;
    List<Runnable> dropped = new ArrayList<>(super.shutdownNow());
    dropped.addAll(delayed());
    List.copyOf(coming).forEach(Task::withdraw);
    cancelled.clear();
    return dropped;
  }

  /** Returns the tasks that the JDK would have in its queue, although they are not due. */
  private List<Runnable> delayed() {
    forgetCancelled();
    List<Runnable> tasks = new ArrayList<>();
    coming.stream().filter(task -> task.alarm != null).forEach(task -> tasks.add(task.shown));
    cancelled.forEach(task -> tasks.add(task.shown));
    return tasks;
  }

  private void forgetCancelled() {
    while (!cancelled.isEmpty() && cancelled.peek().due <= node.host.nanoTime()) {
      cancelled.poll();
    }
  }

  @Override
  public boolean remove(Runnable task) {
    return super.remove(task)
        || cancelled.remove(task)
        || (task instanceof Task<?> own && own.alarm != null && own.withdraw());
  }

  @Override
  public void purge() {
    cancelled.clear();
    super.purge();
  }

  @Override
  public long getTaskCount() {
    return super.getTaskCount() + delayed().size();
  }

  @Override
  public BlockingQueue<Runnable> getQueue() {
    return Workers.queue((_, method, _) -> {
      int queued = super.getQueue().size() + delayed().size();
      return switch (method.getName()) {
        case "size" -> queued;
        case "isEmpty" -> queued == 0;
        default -> throw node.running().unsupported("looks into a scheduled executor's queue");
      };
    });
  }

  @Override
  public int getCorePoolSize() {
    return size;
  }

  @Override
  public void setCorePoolSize(int size) {
    super.setCorePoolSize(size == 0 ? 1 : size);
    this.size = size;
  }

  @Override
  public long getKeepAliveTime(TimeUnit unit) {
    throw node.running().unsupported(ENDS_IDLE);
  }

  @Override
  public void setKeepAliveTime(long time, TimeUnit unit) {
    throw node.running().unsupported(ENDS_IDLE);
  }

  @Override
  public void allowCoreThreadTimeOut(boolean allows) {
    if (allows) {
      throw node.running().unsupported(ENDS_IDLE);
    }
  }

  @Override
  public void setThreadFactory(ThreadFactory factory) {
    super.setThreadFactory(new Workers(this, factory));
  }

  @Override
  public boolean isShutdown() {
    return isShutdown;
  }

  @Override
  public boolean isTerminating() {
    return isShutdown && !super.isTerminated();
  }

  @Override
  public boolean awaitTermination(long time, TimeUnit unit) throws InterruptedException {
    return Timeouts.until(unit.toNanos(time), this, super::isTerminated);
  }

  @Override
  public String toString() {
    String queued = "queued tasks = " + getQueue().size();
    return "Scheduled" + Workers.describe(super.toString()).replaceFirst("queued[^,]*", queued);
  }

  /** Gives the superclass a task that is due. */
  private void enqueue(Runnable task) {
    super.getQueue().add(task);
    int starting = super.getThreadFactory() instanceof Workers it ? it.starting : 0;
    if (super.getQueue().size() > super.getPoolSize() - super.getActiveCount() + starting) {
      node.observer.queues();
    }
  }

  private final class Task<V> extends FutureTask<V> implements RunnableScheduledFuture<V> {
    private final long number = count++;
    private final long period; // 0 if the task runs once
    private final boolean isRate;
    private Runnable shown; // this task, unless a subclass decorates it
    private Environment.Timer alarm; // null unless the task waits for its time
    private long due;

    Task(Callable<V> code, long period, boolean isRate) {
      super(code);
      this.period = period;
      this.isRate = isRate;
    }

    void begin(long time) {
      due = time;
      coming.add(this);
      node.observer.releases(ProgramScheduler.this);
      prestartCoreThread();
      long delay = getDelay(TimeUnit.NANOSECONDS);
      if (delay <= 0) {
        submit();
      } else {
        alarm = node.after(delay, Alarm.Kind.TASK, this::ring);
      }
    }

    /** A rate makes up for a pause, but not for the phase that delays a timer at the start. */
    private void ring() {
      alarm = null;
      due = node.hasJustResumed() ? Math.min(due, node.host.nanoTime()) : node.host.nanoTime();
      submit();
    }

    private void submit() {
      enqueue(shown);
      if (period == 0) {
        withdraw();
      }
    }

    /** Keeps the task from becoming due. Returns whether it would have. */
    boolean withdraw() {
      if (alarm != null) {
        alarm.cancel();
        alarm = null;
      }
      boolean isComing = coming.remove(this);
      endIfDone();
      return isComing;
    }

    /** Whether the executor has been shut down, and its policy drops such a task. */
    boolean isUnwanted() {
      return isShutdown
          && !(period > 0
              ? getContinueExistingPeriodicTasksAfterShutdownPolicy()
              : getExecuteExistingDelayedTasksAfterShutdownPolicy() || alarm == null);
    }

    @Override
    public void run() {
      if (isStopped) {
        cancel(false);
      } else if (period == 0) {
        super.run();
      } else if (isUnwanted() || !runAndReset() || isUnwanted() || !coming.contains(this)) {
        cancel(false);
      } else {
        begin((isRate ? due : node.host.nanoTime()) + period);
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
      if (alarm != null && !isShutdown && !getRemoveOnCancelPolicy()) {
        forgetCancelled();
        cancelled.add(this);
      }
      withdraw();
    }

    @Override
    public boolean isPeriodic() {
      return period > 0;
    }

    @Override
    public long getDelay(TimeUnit unit) {
      return unit.convert(due - node.host.nanoTime(), TimeUnit.NANOSECONDS);
    }

    @Override
    public int compareTo(Delayed other) {
      int order =
          Long.compare(getDelay(TimeUnit.NANOSECONDS), other.getDelay(TimeUnit.NANOSECONDS));
      return order == 0 && other instanceof Task<?> it ? Long.compare(number, it.number) : order;
    }
  }
}
