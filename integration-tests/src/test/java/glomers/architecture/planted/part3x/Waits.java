package glomers.architecture.planted.part3x;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Each nested class breaks a rule on purpose. */
public final class Waits {
  private Waits() {}

  static final class SleepsInAUnit {
    void sleep() throws InterruptedException {
      TimeUnit.MILLISECONDS.sleep(1);
    }
  }

  static final class WaitsOnAMonitor {
    synchronized void pause(BlockingQueue<String> queue) throws InterruptedException {
      while (queue.isEmpty()) {
        wait(1);
      }
    }
  }

  static final class WaitsForAnElement {
    Object take(BlockingQueue<String> queue) throws InterruptedException {
      return queue.take();
    }
  }

  static final class WaitsForAPermit {
    void acquire(Semaphore permits) {
      permits.acquireUninterruptibly();
    }
  }

  static final class Parks {
    void park() {
      LockSupport.parkNanos(1);
    }
  }
}
