package glomers.workbench.threads.interleaving;

import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.threads.HappensBefore;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Runs real threads one at a time: the thread whose turn it is runs until it passes the turn to
 * another. Only that thread uses the scheduler, so the scheduler needs no locks.
 */
final class Turns {
  private static final ExecutorService POOL =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("schedule").factory());

  /** How often the caller checks whether the running thread is blocked inside the JDK. */
  private static final long POLL_NANOS = 2_000_000;

  private final ProgramGuard guard;
  private final HappensBefore happensBefore;
  private final Thread callerThread = Thread.currentThread();
  private List<ControlledThread> threads = List.of(); // empty while one call runs alone
  private volatile ControlledThread running;
  private List<ControlledThread> blocked = List.of();
  private volatile boolean isOver;
  private volatile boolean isStopped;
  private boolean isUnwinding; // guarded by this; whether all threads abort without taking turns
  private volatile Error thrown; // the error that escaped from a call, or null
  private long progress; // counts the events that could unblock a waiting thread
  private int switches;

  Turns(ProgramGuard guard, HappensBefore happensBefore) {
    this.happensBefore = happensBefore;
    this.guard = guard;
  }

  ControlledThread running() {
    return running;
  }

  List<ControlledThread> threads() {
    return threads;
  }

  boolean isStopped() {
    return isStopped;
  }

  void recordProgress() {
    progress++;
  }

  /** Runs a single call on the calling thread, with no other threads to switch to. */
  void runAlone(ControlledThread thread, Runnable code) {
    running = thread;
    guard.progress(); // the time limit is for one call, not for the whole run
    try {
      code.run();
    } catch (RunAbortedError e) {
      // This error only unwinds the call after the run has stopped, so it is ignored.
    } finally {
      running = null;
    }
  }

  /** Runs the threads one at a time, starting with {@code first}, until all have ended. */
  void run(List<ControlledThread> all, int first) {
    threads = all;
    isOver = false;
    try {
      giveTurn(all.get(first));
      while (!isOver) {
        LockSupport.parkNanos(POLL_NANOS);
        unwindIfBlockedInJdk();
        // An interrupt means that ProgramGuard has abandoned the simulation, so abort the run.
        if (Thread.currentThread().isInterrupted()) {
          throw new RunAbortedError();
        }
      }
    } finally {
      if (!isOver) {
        unwind();
      }
      guard.handOver(callerThread);
      threads = List.of();
      running = null;
    }
    if (thrown != null) {
      throw thrown;
    }
  }

  /**
   * Ends the run if the running thread needs a lock inside the JDK that a paused thread holds, as
   * in a callback of {@code compute}. If the paused thread waits for a lock of the running one,
   * that is a deadlock. Otherwise real threads would continue, so the run shows no failure.
   */
  private void unwindIfBlockedInJdk() {
    ControlledThread current = running;
    Thread real = current.realThread;
    if (real == null || real.getState() == Thread.State.RUNNABLE) {
      return;
    }
    List<ControlledThread> paused = threads.stream().filter(ControlledThread::isPaused).toList();
    ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(real.threadId());
    for (ControlledThread owner : paused) {
      if (info != null
          && info.getLockOwnerId() == owner.realThread.threadId()
          && owner.isPaused()) {
        if (!isStopped && current.holds(owner.awaitedLock)) {
          current.waitsAt = current.callSite;
          blocked =
              threads.stream().filter(thread -> thread == current || thread == owner).toList();
        }
        unwind();
      }
    }
  }

  /** Stops the run, and lets all threads abort at once. */
  private synchronized void unwind() {
    isUnwinding = true;
    stop();
    threads.forEach(ControlledThread::wake);
  }

  /** Passes the turn to another thread, and waits until the current thread gets it back. */
  void switchTo(ControlledThread to) {
    ControlledThread current = running;
    if (current.initializerDepth > 0) {
      throw abort(); // the JVM would block each thread that uses the class, without a trace
    }
    current.lastSwitch = ++switches;
    happensBefore.pauseFor(() -> {
      giveTurn(to);
      current.awaitTurn(this);
      throwIfStopped();
    });
  }

  /** Switches to another thread, if any is runnable. */
  void yieldTurn() {
    progress++;
    ControlledThread to = nextRunnable();
    if (to != null) {
      switchTo(to);
    }
  }

  /**
   * Retries {@code attempt} until it succeeds, yielding to other threads between tries.
   *
   * @param mayTimeOut whether to return false when no other thread can run, instead of aborting the
   *     run as deadlocked
   * @return whether the attempt succeeded
   */
  boolean await(BooleanSupplier attempt, int site, boolean mayTimeOut) {
    ControlledThread current = running;
    while (!attempt.getAsBoolean()) {
      current.waitsAt = site;
      current.waitsSince = progress;
      ControlledThread to = nextRunnable();
      if (to == null) {
        if (mayTimeOut) {
          current.waitsAt = -1;
          return false;
        }
        blocked = threads.isEmpty() ? List.of(current) : unfinished();
        throw abort();
      }
      switchTo(to);
    }
    current.waitsAt = -1;
    progress++;
    return true;
  }

  /** Like {@link #await}, for an attempt to acquire {@code lock} that has no timeout. */
  void awaitLock(Object lock, BooleanSupplier attempt, int site) {
    running.awaitedLock = lock;
    await(attempt, site, false);
    running.awaitedLock = null;
  }

  /** Stops the run, and returns the error that unwinds the running thread. */
  RunAbortedError abort() {
    stop();
    return new RunAbortedError();
  }

  /** Marks the run as stopped, so that each thread aborts at its next {@link #throwIfStopped}. */
  void stop() {
    isStopped = true;
  }

  void throwIfStopped() {
    if (isStopped) {
      throw new RunAbortedError();
    }
  }

  boolean canRun(ControlledThread thread) {
    return !thread.isDone && (thread.waitsAt < 0 || progress > thread.waitsSince);
  }

  /** Returns the deadlocked threads, or an empty list if no deadlock was detected. */
  List<ControlledThread> blocked() {
    return blocked;
  }

  private List<ControlledThread> unfinished() {
    return threads.stream().filter(thread -> !thread.isDone).toList();
  }

  /**
   * Returns another runnable thread, or null if there is none. Picks the thread that has waited
   * longest, so that two spinning threads can't starve a third.
   */
  private ControlledThread nextRunnable() {
    ControlledThread found = null;
    for (ControlledThread thread : threads) {
      if (thread != running
          && canRun(thread)
          && (found == null || thread.lastSwitch < found.lastSwitch)) {
        found = thread;
      }
    }
    return found;
  }

  private void giveTurn(ControlledThread to) {
    running = to;
    if (to.realThread == null) {
      POOL.execute(() -> guard.lend(() -> runThread(to)));
    } else {
      guard.handOver(to.realThread);
      to.wake();
    }
  }

  private void runThread(ControlledThread thread) {
    thread.realThread = Thread.currentThread();
    guard.handOver(thread.realThread);
    try {
      if (!isStopped) {
        thread.run();
      }
    } catch (RunAbortedError e) {
      // This error only unwinds the call after the run has stopped, so it is ignored.
    } catch (Error e) {
      thrown = e; // the guard judges it on the caller's thread
      stop();
    } finally {
      onThreadEnd(thread);
    }
  }

  /** Passes the turn to the next thread, or ends the run if no thread can continue. */
  private synchronized void onThreadEnd(ControlledThread ended) {
    ended.isDone = true;
    progress++;
    if (isUnwinding) {
      isOver = unfinished().stream().allMatch(thread -> thread.realThread == null);
      return;
    }
    ControlledThread to = nextRunnable();
    if (to == null && !unfinished().isEmpty()) {
      blocked = isStopped ? blocked : unfinished();
      stop();
      to = unfinished().get(0); // all remaining threads are blocked, so wake one to let it abort
    }
    if (to != null) {
      giveTurn(to);
    } else {
      isOver = true;
      LockSupport.unpark(callerThread);
    }
  }
}
