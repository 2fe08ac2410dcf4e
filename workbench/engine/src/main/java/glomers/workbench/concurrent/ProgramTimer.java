package glomers.workbench.concurrent;

import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Stands in for {@link Timer}, and passes its tasks to a {@link ProgramScheduler}. */
public class ProgramTimer extends Timer {
  private final NodeThreads node = NodeThreads.current();
  private final ScheduledExecutorService scheduler = new ProgramScheduler(1);

  /** Stands in for {@link TimerTask}, whose cancellation only the JDK's timer can see. */
  public abstract static class Task extends TimerTask {
    private Future<?> future; // null until the task is scheduled

    public Task() {}

    @Override
    public boolean cancel() {
      return future != null && future.cancel(false);
    }
  }

  public ProgramTimer() {
    this(true);
  }

  public ProgramTimer(boolean isDaemon) {
    this("Timer", isDaemon);
  }

  public ProgramTimer(String name) {
    this(name, true);
  }

  @SuppressWarnings("this-escape") // the superclass does not call back
  public ProgramTimer(String name, boolean isDaemon) {
    super(name, true);
    super.cancel(); // ends the real thread, which every timer starts
  }

  @Override
  public void schedule(TimerTask task, long delay) {
    add(task, code -> scheduler.schedule(code, delay, TimeUnit.MILLISECONDS));
  }

  @Override
  public void schedule(TimerTask task, long delay, long period) {
    add(task, code -> scheduler.scheduleWithFixedDelay(code, delay, period, TimeUnit.MILLISECONDS));
  }

  @Override
  public void scheduleAtFixedRate(TimerTask task, long delay, long period) {
    add(task, code -> scheduler.scheduleAtFixedRate(code, delay, period, TimeUnit.MILLISECONDS));
  }

  private void add(TimerTask task, Function<Runnable, Future<?>> schedule) {
    if (scheduler.isShutdown() || ((Task) task).future != null) {
      throw new IllegalStateException("the timer is cancelled, or the task is already scheduled");
    }
    ((Task) task).future = schedule.apply(() -> runOrDie(task));
  }

  /** As in the JDK, an exception ends all of the timer's tasks. */
  private void runOrDie(TimerTask task) {
    try {
      task.run();
    } catch (RuntimeException e) {
      scheduler.shutdownNow();
      node.died(e, /* isTask= */ false);
    }
  }

  @Override
  public void cancel() {
    scheduler.shutdownNow();
  }
}
