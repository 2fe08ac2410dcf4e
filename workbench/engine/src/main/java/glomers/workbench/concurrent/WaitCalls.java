package glomers.workbench.concurrent;

import glomers.common.node.Environment;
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

/** Replaces sleeps, and waits with {@linkplain Timeouts a timeout}. */
public final class WaitCalls {
  private static final long YIELD_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** A thread that yields this often without waiting is spinning, which takes too many turns. */
  private static final int MAX_YIELDS = 200;

  private WaitCalls() {}

  @Static(LockSupport.class)
  public static void park() {
    park(null);
  }

  @Static(LockSupport.class)
  public static void park(Object blocker) {
    LockSupport.park(Timeouts.waiter(LockSupport.class));
  }

  @Static(LockSupport.class)
  public static void parkNanos(long nanos) {
    parkNanos(null, nanos);
  }

  @Static(LockSupport.class)
  public static void parkNanos(Object blocker, long nanos) {
    SimulatedThread thread = Timeouts.waiter(LockSupport.class);
    Runnable wake = () -> LockSupport.unpark(thread.thread);
    Environment.Timer alarm =
        thread.node.after(Math.max(nanos, Timeouts.MIN_NANOS), Alarm.Kind.SLEEP, wake);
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
      Timeouts.throwIfInterrupted("sleep interrupted");
    }
  }

  public static void wait(Object object, long millis) throws InterruptedException {
    wait(object, millis, 0);
  }

  public static void wait(Object object, long millis, int nanos) throws InterruptedException {
    Timeouts.within(orForever(checked(millis, nanos)), object, () -> BasicCalls.wait(object));
  }

  private static long orForever(Duration time) {
    return time.isZero() ? Long.MAX_VALUE : TimeUnit.NANOSECONDS.convert(time);
  }

  public static void join(Thread thread) throws InterruptedException {
    Timeouts.waiter(thread);
    ProgramThread.behind(thread).join();
  }

  public static void join(Thread thread, long millis) throws InterruptedException {
    join(thread, millis, 0);
  }

  public static void join(Thread thread, long millis, int nanos) throws InterruptedException {
    Timeouts.within(orForever(checked(millis, nanos)), thread, () -> join(thread));
  }

  public static boolean join(Thread thread, Duration time) throws InterruptedException {
    if (thread.getState() == Thread.State.NEW) {
      throw new IllegalThreadStateException("Thread not started");
    }
    return Timeouts.within(TimeUnit.NANOSECONDS.convert(time), thread, () -> join(thread));
  }

  public static Object get(Future<?> future, long time, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    return future.isDone()
        ? future.get()
        : Timeouts.orThrow(unit.toNanos(time), future, future::get);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // it is returned as an Object
  public static Object poll(CompletionService<?> service, long time, TimeUnit unit)
      throws InterruptedException {
    return Timeouts.orNull(unit.toNanos(time), service, service::take);
  }

  /** An interrupt breaks the barrier, as a timeout does. */
  public static int await(CyclicBarrier barrier, long time, TimeUnit unit)
      throws InterruptedException, BrokenBarrierException, TimeoutException {
    return (int) Timeouts.orThrow(unit.toNanos(time), barrier, barrier::await);
  }

  public static int awaitAdvanceInterruptibly(Phaser phaser, int phase, long time, TimeUnit unit)
      throws InterruptedException, TimeoutException {
    return (int)
        Timeouts.orThrow(unit.toNanos(time), phaser, () -> phaser.awaitAdvanceInterruptibly(phase));
  }

  public static boolean await(CountDownLatch latch, long time, TimeUnit unit)
      throws InterruptedException {
    return Timeouts.within(unit.toNanos(time), latch, latch::await);
  }

  public static boolean await(Condition condition, long time, TimeUnit unit)
      throws InterruptedException {
    return Timeouts.within(unit.toNanos(time), condition, condition::await);
  }

  @SuppressWarnings("JavaUtilDate") // the JDK's method takes one
  public static boolean awaitUntil(Condition condition, Date time) throws InterruptedException {
    return await(condition, time.getTime() - ClockCalls.currentTimeMillis(), TimeUnit.MILLISECONDS);
  }

  public static long awaitNanos(Condition condition, long nanos) throws InterruptedException {
    long began = ClockCalls.nanoTime();
    Timeouts.within(nanos, condition, condition::await);
    return nanos - (ClockCalls.nanoTime() - began);
  }
}
