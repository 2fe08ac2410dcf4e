package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import glomers.workbench.guard.ProgramHooks;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Runs a wait with a timeout as its twin without one, which an alarm interrupts. */
final class Timeouts {
  /** Even the shortest wait takes this long, so that a loop of such waits reaches its deadline. */
  static final long MIN_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  private Timeouts() {}

  /** A wait without a timeout. */
  interface Wait<E extends Exception> {
    void run() throws InterruptedException, E;
  }

  /** Like {@link Wait}, with a result. */
  interface Result<E extends Exception> {
    Object get() throws InterruptedException, E;
  }

  /** Returns the running thread, if it may wait for {@code target}. */
  static SimulatedThread waiter(Object target) {
    ProgramHooks.endIfWaiting(target);
    return NodeThreads.current().running();
  }

  /** Returns whether a wait has ended before its timeout. */
  static <E extends Exception> boolean within(long nanos, Object target, Wait<E> wait)
      throws InterruptedException, E {
    return within(nanos, Alarm.Kind.TIMEOUT, target, wait);
  }

  static <E extends Exception> boolean within(
      long nanos, Alarm.Kind kind, Object target, Wait<E> wait) throws InterruptedException, E {
    SimulatedThread thread = waiter(target);
    Runnable interrupt =
        () -> {
          thread.hasTimedOut = !thread.thread.isInterrupted();
          thread.thread.interrupt();
        };
    Environment.Timer alarm = thread.node.after(Math.max(nanos, MIN_NANOS), kind, interrupt);
    thread.isTimed = nanos < Long.MAX_VALUE;
    try {
      wait.run();
      return true;
    } catch (InterruptedException e) {
      if (!thread.hasTimedOut) {
        throw e;
      }
      return false;
    } finally {
      alarm.cancel();
      thread.isTimed = false;
      if (thread.hasTimedOut) {
        thread.hasTimedOut = false;
        Thread.interrupted();
      }
    }
  }

  /** Returns the result of a wait, or null after its timeout. */
  static <E extends Exception> Object orNull(long nanos, Object target, Result<E> wait)
      throws InterruptedException, E {
    Object[] result = {null};
    within(nanos, target, () -> result[0] = wait.get());
    return result[0];
  }

  static <E extends Exception> Object orThrow(long nanos, Object target, Result<E> wait)
      throws InterruptedException, TimeoutException, E {
    Object[] result = {null};
    if (within(nanos, target, () -> result[0] = wait.get())) {
      return result[0];
    }
    throw new TimeoutException();
  }

  /** Waits for a state that the node's threads reach. Returns whether they have in time. */
  static boolean until(long nanos, Object target, BooleanSupplier isReached)
      throws InterruptedException {
    SimulatedThread thread = waiter(target);
    thread.node.watching.put(thread, isReached);
    try {
      return within(
          nanos,
          target,
          () -> {
            while (!isReached.getAsBoolean()) {
              LockSupport.park(thread);
              throwIfInterrupted(null);
            }
          });
    } finally {
      thread.node.watching.remove(thread);
    }
  }

  static void throwIfInterrupted(String message) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException(message);
    }
  }
}
