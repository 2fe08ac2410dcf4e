package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import glomers.workbench.guard.ProgramHooks;
import java.time.Duration;
import java.util.Date;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Replaces sleeps, and waits with a timeout. Such a wait becomes its twin without a timeout, which
 * an alarm interrupts.
 */
public final class WaitCalls {
  /** Even the shortest wait takes this long, so that a loop of such waits reaches its deadline. */
  static final long MIN_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

  private static final long YIELD_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** A thread that yields this often without waiting is spinning, which takes too many turns. */
  private static final int MAX_YIELDS = 200;

  private WaitCalls() {}

  /** A wait without a timeout. */
  interface Wait<E extends Exception> {
    void run() throws InterruptedException, E;
  }

  /** Like {@link Wait}, with a result. */
  interface Result<E extends Exception> {
    Object get() throws InterruptedException, E;
  }

  /** Returns the running thread, if it may wait for {@code target}. */
  private static SimulatedThread waiter(Object target) {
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
    parkNanos(null, nanos);
  }

  @Static(LockSupport.class)
  public static void parkNanos(Object blocker, long nanos) {
    SimulatedThread thread = waiter(LockSupport.class);
    Runnable wake = () -> LockSupport.unpark(thread.thread);
    Environment.Timer alarm = thread.node.after(Math.max(nanos, MIN_NANOS), Alarm.Kind.SLEEP, wake);
    thread.isTimed = true;
    LockSupport.park(thread);
    thread.isTimed = false;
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
    sleep(checked(millis, nanos));
  }

  private static Duration checked(long millis, int nanos) {
    if (millis < 0) {
      throw new IllegalArgumentException("timeout value is negative");
    } else if (nanos < 0 || nanos > 999_999) {
      throw new IllegalArgumentException("nanosecond timeout value out of range");
    }
    return Duration.ofMillis(millis).plusNanos(nanos);
  }

  public static void sleep(TimeUnit unit, long time) throws InterruptedException {
    sleep(Duration.ofNanos(time > 0 ? unit.toNanos(time) : -1));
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
    if (nanos >= 0) { // the JDK skips a negative sleep altogether
      throwIfInterrupted("sleep interrupted");
    }
  }

  public static void wait(Object object, long millis) throws InterruptedException {
    wait(object, millis, 0);
  }

  public static void wait(Object object, long millis, int nanos) throws InterruptedException {
    within(orForever(checked(millis, nanos)), object, () -> BasicCalls.wait(object));
  }

  private static long orForever(Duration time) {
    return time.isZero() ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.convert(time);
  }

  public static void join(Thread thread) throws InterruptedException {
    waiter(thread);
    ProgramThread.behind(thread).join();
  }

  public static void join(Thread thread, long millis) throws InterruptedException {
    join(thread, millis, 0);
  }

  public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
    within(orForever(checked(millis, nanos)), thread, () -> join(thread));
  }

  public static boolean join(Thread thread, Duration time) throws InterruptedException {
    if (thread.getState() == Thread.State.NEW) {
      throw new IllegalThreadStateException("Thread not started");
    }
    return within(TimeUnit.NANOSECONDS.convert(time), thread, () -> join(thread));
  }

  public static Object get(Future<?> future, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.isDone() ? future.get() : orThrow(unit.toNanos(time), future, future::get);
  }

  public static Object poll(CompletionService<?> service, long time, TimeUnit unit)
      throws InterruptedException {
    return orNull(unit.toNanos(time), service, service::take);
  }

  /** An interrupt breaks the barrier, as a timeout does. */
  public static int await(CyclicBarrier barrier, long time, TimeUnit unit)
      throws InterruptedException, BrokenBarrierException, TimeoutException {
    return (int) orThrow(unit.toNanos(time), barrier, barrier::await);
  }

  public static int awaitAdvanceInterruptibly(Phaser phaser, int phase, long time, TimeUnit unit)
      throws InterruptedException, TimeoutException {
    return (int) orThrow(unit.toNanos(time), phaser, () -> phaser.awaitAdvanceInterruptibly(phase));
  }

  public static boolean await(CountDownLatch latch, long time, TimeUnit unit)
      throws InterruptedException {
    return within(unit.toNanos(time), latch, latch::await);
  }

  public static boolean await(Condition condition, long time, TimeUnit unit)
      throws InterruptedException {
    return within(unit.toNanos(time), condition, condition::await);
  }

  @SuppressWarnings("JavaUtilDate") // the JDK's method takes one
  public static boolean awaitUntil(Condition condition, Date time) throws InterruptedException {
    return await(condition, time.getTime() - ClockCalls.currentTimeMillis(), TimeUnit.MILLISECONDS);
  }

  public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
    long began = ClockCalls.nanoTime();
    within(nanos, condition, condition::await);
    return nanos - (ClockCalls.nanoTime() - began);
  }
}
