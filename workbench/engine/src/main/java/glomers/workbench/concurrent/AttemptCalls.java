package glomers.workbench.concurrent;

import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TransferQueue;
import java.util.concurrent.locks.Lock;

/**
 * Replaces the attempts to get a lock, a permit or an element within a timeout. A program without
 * threads may make them, too. So on a thread that is not simulated, they are left to the JDK.
 */
public final class AttemptCalls {
  private AttemptCalls() {}

  private static boolean isReal() {
    return NodeThreads.runningThread().isEmpty();
  }

  public static Object poll(BlockingQueue<?> queue, long time, TimeUnit unit)
      throws InterruptedException {
    return isReal()
        ? queue.poll(time, unit)
        : Timeouts.orNull(unit.toNanos(time), queue, queue::take);
  }

  public static Object pollFirst(BlockingDeque<?> queue, long time, TimeUnit unit)
      throws InterruptedException {
    return poll(queue, time, unit);
  }

  public static Object pollLast(BlockingDeque<?> queue, long time, TimeUnit unit)
      throws InterruptedException {
    return isReal()
        ? queue.pollLast(time, unit)
        : Timeouts.orNull(unit.toNanos(time), queue, queue::takeLast);
  }

  public static boolean offerFirst(
      BlockingDeque<Object> queue, Object item, long time, TimeUnit unit)
      throws InterruptedException {
    return isReal()
        ? queue.offerFirst(item, time, unit)
        : Timeouts.within(unit.toNanos(time), queue, () -> queue.putFirst(item));
  }

  public static boolean offerLast(
      BlockingDeque<Object> queue, Object item, long time, TimeUnit unit)
      throws InterruptedException {
    return offer(queue, item, time, unit);
  }

  public static boolean tryTransfer(
      TransferQueue<Object> queue, Object item, long time, TimeUnit unit)
      throws InterruptedException {
    return isReal()
        ? queue.tryTransfer(item, time, unit)
        : Timeouts.within(unit.toNanos(time), queue, () -> queue.transfer(item));
  }

  public static boolean offer(BlockingQueue<Object> queue, Object item, long time, TimeUnit unit)
      throws InterruptedException {
    return isReal()
        ? queue.offer(item, time, unit)
        : Timeouts.within(unit.toNanos(time), queue, () -> queue.put(item));
  }

  public static boolean tryLock(Lock lock, long time, TimeUnit unit) throws InterruptedException {
    return isReal()
        ? lock.tryLock(time, unit)
        : Timeouts.within(unit.toNanos(time), lock, lock::lockInterruptibly);
  }

  public static boolean tryAcquire(Semaphore permits, long time, TimeUnit unit)
      throws InterruptedException {
    return tryAcquire(permits, 1, time, unit);
  }

  public static boolean tryAcquire(Semaphore permits, int count, long time, TimeUnit unit)
      throws InterruptedException {
    return isReal()
        ? permits.tryAcquire(count, time, unit)
        : Timeouts.within(unit.toNanos(time), permits, () -> permits.acquire(count));
  }
}
