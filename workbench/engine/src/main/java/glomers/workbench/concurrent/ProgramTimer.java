package glomers.workbench.concurrent;

import java.util.Date;
import java.util.Objects;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/** Stands in for {@link Timer}, and passes each run of a task to a {@link ProgramScheduler}. */
public class ProgramTimer extends Timer {
  private final NodeThreads node = NodeThreads.current();
  private final ProgramScheduler scheduler;

  /** Stands in for {@link TimerTask}, whose state only the JDK's timer can see. */
  public abstract static class Task extends TimerTask {
    private boolean isUsed; // whether it has been scheduled or cancelled
    private ScheduledFuture<?> next; // its next run; null if it has none
    private long dueMillis; // the date of that run
    private long period; // in milliseconds; 0 if it runs once
    private boolean isRate;

    public Task() {}

    @Override
    public boolean cancel() {
      boolean isScheduled = next != null;
      if (isScheduled) {
        next.cancel(false);
      }
      isUsed = true;
      next = null;
      return isScheduled;
    }

    @Override
    public long scheduledExecutionTime() {
      return dueMillis - period;
    }
  }

  public ProgramTimer() {
    this(false);
  }

  public ProgramTimer(boolean isDaemon) {
    this("Timer-" + NodeThreads.current().count("Timer"), isDaemon);
  }

  public ProgramTimer(String name) {
    this(name, false);
  }

  @SuppressWarnings("this-escape") // the superclass does not call back
  public ProgramTimer(String name, boolean isDaemon) {
    super(name, true);
    super.cancel(); // ends the real thread, which every timer starts
    scheduler =
        new ProgramScheduler(
            1, ThreadCalls.factory(ThreadCalls.ofPlatform().name(name).daemon(isDaemon)));
    scheduler.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  @Override
  public void schedule(TimerTask task, long delay) {
    add(task, checked(delay), 0, false);
  }

  @Override
  public void schedule(TimerTask task, Date time) {
    add(task, until(time), 0, false);
  }

  @Override
  public void schedule(TimerTask task, long delay, long period) {
    add(task, checked(delay), positive(period), false);
  }

  @Override
  public void schedule(TimerTask task, Date time, long period) {
    add(task, until(time), positive(period), false);
  }

  @Override
  public void scheduleAtFixedRate(TimerTask task, long delay, long period) {
    add(task, checked(delay), positive(period), true);
  }

  @Override
  public void scheduleAtFixedRate(TimerTask task, Date time, long period) {
    add(task, until(time), positive(period), true);
  }

  private static long checked(long delay) {
    require(delay >= 0, "Negative delay.");
    return delay;
  }

  private static long positive(long period) {
    require(period > 0, "Non-positive period.");
    return period;
  }

  @SuppressWarnings("JavaUtilDate") // the JDK's timer takes one
  private static long until(Date time) {
    return time.getTime() - ClockCalls.currentTimeMillis();
  }

  private static void require(boolean isLegal, String message) {
    if (!isLegal) {
      throw new IllegalArgumentException(message);
    }
  }

  private void add(TimerTask added, long delay, long period, boolean isRate) {
    require(ClockCalls.currentTimeMillis() + delay >= 0, "Illegal execution time.");
    if (scheduler.isShutdown()) {
      throw new IllegalStateException("Timer already cancelled.");
    }
    Task task = (Task) Objects.requireNonNull(added);
    if (task.isUsed) {
      throw new IllegalStateException("Task already scheduled or cancelled");
    }
    task.isUsed = true;
    task.period = period;
    task.isRate = isRate;
    runAfter(task, TimeUnit.MILLISECONDS.toNanos(delay));
  }

  private void runAfter(Task task, long nanos) {
    long delay = nanos < 0 ? nanos : ProgramScheduler.capped(nanos);
    task.dueMillis = ClockCalls.currentTimeMillis() + TimeUnit.NANOSECONDS.toMillis(delay);
    task.next = scheduler.scheduleAt(() -> run(task), node.host.nanoTime() + delay);
  }

  /** Unlike in an executor, even a fixed delay counts from the start of a run. */
  private void run(Task task) {
    if (scheduler.isShutdown()) {
      return;
    }
    long lateness = task.isRate ? -task.next.getDelay(TimeUnit.NANOSECONDS) : 0;
    task.next = null;
    if (task.period > 0) {
      runAfter(task, TimeUnit.MILLISECONDS.toNanos(task.period) - lateness);
    }
    try {
      task.run();
    } catch (Throwable e) { // it ends the timer's thread, and so all of its tasks
      scheduler.shutdown();
      node.running().uncaught(e);
    }
  }

  @Override
  public void cancel() {
    scheduler.shutdown();
  }

  @Override
  public int purge() {
    int queued = scheduler.getQueue().size();
    scheduler.purge();
    return queued - scheduler.getQueue().size();
  }
}
