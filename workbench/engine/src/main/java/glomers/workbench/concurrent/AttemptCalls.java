package glomers.workbench.concurrent;

import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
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
    if (isReal()) {
      return queue.poll(time, unit);
    }
    Object[] taken = {null};
    WaitCalls.within(unit.toNanos(time), queue, () -> taken[0] = queue.take());
    return taken[0];
  }

  public static Object pollFirst(BlockingDeque<?> queue, long time, TimeUnit unit)
      throws InterruptedException {
    return poll(queue, time, unit);
  }

  public static boolean offer(BlockingQueue<Object> queue, Object item, long time, TimeUnit unit)
      throws InterruptedException {
    return isReal()
        ? queue.offer(item, time, unit)
        : WaitCalls.within(unit.toNanos(time), queue, () -> queue.put(item));
  }

  public static boolean tryLock(Lock lock, long time, TimeUnit unit) throws InterruptedException {
    return isReal()
        ? lock.tryLock(time, unit)
        : WaitCalls.within(unit.toNanos(time), lock, lock::lockInterruptibly);
  }

  public static boolean tryAcquire(Semaphore permits, long time, TimeUnit unit)
      throws InterruptedException {
    return tryAcquire(permits, 1, time, unit);
  }

  public static boolean tryAcquire(Semaphore permits, int count, long time, TimeUnit unit)
      throws InterruptedException {
    return isReal()
        ? permits.tryAcquire(count, time, unit)
        : WaitCalls.within(unit.toNanos(time), permits, () -> permits.acquire(count));
  }
}
