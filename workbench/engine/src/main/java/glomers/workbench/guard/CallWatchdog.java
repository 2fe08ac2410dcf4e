package glomers.workbench.guard;

import glomers.workbench.finding.Finding;
import glomers.workbench.loop.HeapWatch;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.lang.management.ThreadMXBean;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/**
 * Runs one simulation on a separate thread, and abandons that thread if a call into the program
 * does not end. Java can't stop a thread, so an abandoned thread must end itself: see {@link
 * ProgramHooks}.
 *
 * <p>The simulation's thread reports its progress, and the thread that called {@link #run} polls
 * it. A report is a release write, and a poll is an acquire read. So the polling thread sees all
 * that was written before the report, and the simulation needs no full fence for each call.
 */
public final class CallWatchdog {
  private static final long POLL_MILLIS = 50;

  /** The number of polls without progress after which a call has taken too long. */
  private static final int MAX_POLLS = 40;

  private static final long LIMIT_MILLIS = MAX_POLLS * POLL_MILLIS;

  // Daemons, because an abandoned simulation must not keep the JVM alive.
  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("simulation").factory());

  private static final Queue<CallWatchdog> RUNNING = new ConcurrentLinkedQueue<>();

  private final Function<String, Finding> describeCall;
  private final AtomicLong progress = new AtomicLong(); // the number of reports
  private boolean isInCall; // published by progress
  private volatile Thread thread; // null before run
  private volatile boolean isAbandoned;
  private volatile Finding overrun; // null unless a call has exceeded a limit

  /** {@code describeCall} describes the running call, given the limit that it has exceeded. */
  CallWatchdog(Function<String, Finding> describeCall) {
    this.describeCall = describeCall;
  }

  /** Whether this JVM was started for a debugger, which stops threads at breakpoints. */
  private static boolean isDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(argument -> argument.contains("jdwp"));
  }

  /** Implements {@link ProgramGuard#run}. */
  <T> T run(Callable<T> simulation, Function<Finding, T> onOverrun) {
    Future<T> end = THREADS.submit(simulation);
    RUNNING.add(this);
    try {
      Optional<T> result = await(end);
      return result.isPresent() ? result.get() : onOverrun.apply(overrun);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (OutOfMemoryError e) {
      abandonAndWait(end);
      throw e;
    } finally {
      RUNNING.remove(this);
      if (!end.isDone()) {
        abandon();
        end.cancel(true);
      }
    }
  }

  /** Sets the thread that runs the simulation from here on. */
  void watch(Thread next) {
    thread = next;
  }

  /** Returns the watched thread, or null if the simulation has not started. */
  Thread thread() {
    return thread;
  }

  /** Restarts the time limit, which applies only during a call. Called on the watched thread. */
  void reportProgress(boolean isInCall) {
    this.isInCall = isInCall;
    progress.setRelease(progress.getPlain() + 1);
  }

  /** Whether the program's code is running. Called on the watched thread. */
  boolean isInCall() {
    return isInCall;
  }

  boolean isAbandoned() {
    return isAbandoned;
  }

  /**
   * Abandons the simulation because its running call has exceeded a limit, such as "within 2 s".
   */
  void abandonCall(String limit) {
    if (overrun == null) {
      overrun = describeCall.apply(limit); // reads the stack, so the call must still be running
    }
    abandon();
  }

  private void abandon() {
    isAbandoned = true;
    ProgramGuard.anyStopped = true;
  }

  /** Returns the result, or empty if a call was abandoned. */
  private <T> Optional<T> await(Future<T> end) throws InterruptedException {
    StallDetector detector =
        new StallDetector(TimeUnit.MILLISECONDS.toNanos(LIMIT_MILLIS), MAX_POLLS);
    // The next alarm is left to the simulation's thread. If the program is filling the heap, the
    // JVM may be about to throw there, and only that error names the program's line.
    int alarms = HeapWatch.alarms() + 1;
    while (!detector.isStalled() || isDebugged()) {
      try {
        return Optional.of(end.get(POLL_MILLIS, TimeUnit.MILLISECONDS));
      } catch (TimeoutException e) {
        HeapWatch.throwIfFullSince(alarms);
        long reports = progress.getAcquire(); // must be read before isInCall
        detector.look(reports, isInCall && !waitsForAnotherRun(), thread);
      } catch (ExecutionException e) {
        if (overrun != null) {
          return Optional.empty();
        }
        throw unchecked(e.getCause());
      }
    }
    abandonCall("within " + LIMIT_MILLIS / 1000 + " s");
    return Optional.empty();
  }

  /**
   * Whether the thread waits for a monitor, such as a static lock, that another simulation holds.
   * That simulation's own watchdog ends it if it hangs, unless the two are deadlocked.
   */
  private boolean waitsForAnotherRun() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    ThreadInfo info = thread == null ? null : threads.getThreadInfo(thread.threadId());
    long owner = info == null ? -1 : info.getLockOwnerId();
    return RUNNING.stream().anyMatch(it -> it.thread != null && it.thread.threadId() == owner)
        && threads.findMonitorDeadlockedThreads() == null;
  }

  /**
   * Gives the simulation's thread a limited time to end, because it holds the memory that the
   * caller needs to continue. This polls, since waiting for a future would allocate.
   */
  private void abandonAndWait(Future<?> end) {
    try {
      for (int polls = 0; polls < MAX_POLLS && !end.isDone(); polls++) {
        abandon();
        Thread.sleep(POLL_MILLIS);
      }
      Thread.sleep(POLL_MILLIS); // a future is done a moment before it lets go of its task
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static RuntimeException unchecked(Throwable cause) {
    if (cause instanceof Error error) {
      throw error;
    }
    return cause instanceof RuntimeException exception
        ? exception
        : new IllegalStateException(cause);
  }
}
