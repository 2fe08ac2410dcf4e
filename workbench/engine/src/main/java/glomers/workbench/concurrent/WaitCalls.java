package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import glomers.workbench.guard.ProgramHooks;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;

/**
 * Replaces sleeps, and waits with a timeout. Such a wait becomes its twin without a timeout, which
 * an alarm interrupts.
 */
public final class WaitCalls {
  private static final long YIELD_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** A thread that yields this often without waiting is spinning, which takes too many turns. */
  private static final int MAX_YIELDS = 200;

  private WaitCalls() {}

  /** A wait without a timeout. */
  interface Wait<E extends Exception> {
    void run() throws InterruptedException, E;
  }

  /** Returns the running thread, if it may wait for {@code target}. */
  private static SimulatedThread waiter(Object target) {
    ProgramHooks.endIfWaiting(target);
    return NodeThreads.current().running();
  }

  /** Returns whether a wait has ended before its timeout. */
  static <E extends Exception> boolean within(long nanos, Object target, Wait<E> wait)
      throws InterruptedException, E {
    SimulatedThread thread = waiter(target);
    Runnable interrupt =
        () -> {
          thread.hasTimedOut = !thread.thread.isInterrupted();
          thread.thread.interrupt();
        };
    Environment.Timer alarm = thread.node.after(nanos, Alarm.Kind.TIMEOUT, interrupt);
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
      if (thread.hasTimedOut) {
        thread.hasTimedOut = false;
        Thread.interrupted();
      }
    }
  }

  @Static(LockSupport.class)
  public static void park() {
    park(null);
  }

  @Static(LockSupport.class)
  public static void park(Object blocker) {
    LockSupport.park(waiter(LockSupport.class));
  }

  @Static(LockSupport.class)
  public static void parkNanos(long nanos) {
    SimulatedThread thread = waiter(LockSupport.class);

    Environment.Timer alarm =
        thread.node.after(nanos, Alarm.Kind.SLEEP, () -> LockSupport.unpark(thread.thread));
    LockSupport.park(thread);
    alarm.cancel();
  }

  @Static(Thread.class)
  @SuppressWarnings("NamedLikeContextualKeyword") // it must have the name of the JDK's method
  public static void yield() {
    SimulatedThread thread = NodeThreads.current().running();
    int yields = thread.yields + 1;
    if (yields > MAX_YIELDS) {
      throw thread.unsupported("yields again and again instead of waiting");
    }
    parkNanos(YIELD_NANOS);
    thread.yields = yields;
  }

  @Static(Thread.class)
  public static void sleep(long millis) throws InterruptedException {
    sleep(millis, 0);
  }

  @Static(Thread.class)
  public static void sleep(long millis, int nanos) throws InterruptedException {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    }
    sleep(Duration.ofMillis(millis).plusNanos(nanos));
  }

  public static void sleep(TimeUnit unit, long time) throws InterruptedException {
    sleep(Duration.ofNanos(unit.toNanos(time)));
  }

  @Static(Thread.class)
  public static void sleep(Duration time) throws InterruptedException {
    Environment clock = NodeThreads.current().host;
    long began = clock.nanoTime();
    long nanos = TimeUnit.NANOSECONDS.convert(time);
    if (nanos <= 0) {
      WaitCalls.yield();
    }
    while (clock.nanoTime() - began < nanos && !Thread.currentThread().isInterrupted()) {
      parkNanos(nanos - (clock.nanoTime() - began));
    }
    if (Thread.interrupted()) {
      throw new InterruptedException("sleep interrupted");
    }
  }

  public static void wait(Object object, long millis) throws InterruptedException {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    }
    within(orForever(millis), object, () -> BasicCalls.wait(object));
  }

  private static long orForever(long millis) {
    return millis == 0 ? Long.MAX_VALUE : TimeUnit.MILLISECONDS.toNanos(millis);
  }

  public static void join(Thread thread) throws InterruptedException {
    waiter(thread);
    ProgramThread.behind(thread).join();
  }

  public static void join(Thread thread, long millis) throws InterruptedException {
    join(thread, Duration.ofNanos(orForever(millis)));
  }

  public static boolean join(Thread thread, Duration time) throws InterruptedException {
    return within(TimeUnit.NANOSECONDS.convert(time), thread, () -> join(thread));
  }

  public static Object get(Future<?> future, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (future.isDone() || within(unit.toNanos(time), future, future::get)) {
      return future.get();
    }
    throw new TimeoutException();
  }

  public static boolean await(CountDownLatch latch, long time, TimeUnit unit)
      throws InterruptedException {
    return within(unit.toNanos(time), latch, latch::await);
  }

  public static boolean await(Condition condition, long time, TimeUnit unit)
      throws InterruptedException {
    return within(unit.toNanos(time), condition, condition::await);
  }

  public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
    long began = ClockCalls.nanoTime();
    within(nanos, condition, condition::await);
    return nanos - (ClockCalls.nanoTime() - began);
  }
}
