package glomers.common.testing;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;

/**
 * Fails a test if its program calls its node from a thread of its own. Such a thread runs in real
 * time, so the test would pass or fail by luck. Thread-safe.
 */
final class ThreadCheck {
  private static final long PATIENCE_MILLIS = 500;
  private static final String MESSAGE =
      "the program called its node from another thread, but a TestNode runs no threads. To run them"
          + " in virtual time, start the node with ProjectSimulation.testNode(YourProgram.class, …)"
          + " of the package glomers.workbench.learn";

  /** Is set while a program runs. The JDK asks for the child's value when it makes a thread. */
  private static final ThreadLocal<ThreadCheck> RUNNING =
      new InheritableThreadLocal<>() {
        @Override
        protected ThreadCheck childValue(ThreadCheck parent) {
          if (parent != null) {
            parent.hasMadeThread = true;
          }
          return null;
        }
      };

  private final CountDownLatch strayCall = new CountDownLatch(1);
  private volatile Thread tester = Thread.currentThread();
  private volatile boolean hasMadeThread;
  private volatile boolean hasWaited;

  /** Runs one of the test's calls. Each may come from another thread, as with a timeout. */
  void run(Runnable code) {
    tester = Thread.currentThread();
    RUNNING.set(this);
    try {
      code.run();
    } finally {
      RUNNING.remove();
    }
    throwIfFailed();
  }

  /** Called whenever the program uses its environment. */
  void onUse() {
    if (!Thread.currentThread().equals(tester)) {
      strayCall.countDown();
      throwIfFailed();
    }
  }

  /**
   * Gives the program's threads a moment to call the node, once. Otherwise the test might fail
   * first, for want of a message, and not say why.
   */
  void awaitThreads() {
    if (!hasWaited && (hasMadeThread || !ForkJoinPool.commonPool().isQuiescent())) {
      hasWaited = true;
      try {
        var _ = strayCall.await(PATIENCE_MILLIS, TimeUnit.MILLISECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    throwIfFailed();
  }

  private void throwIfFailed() {
    if (strayCall.getCount() == 0) {
      throw new AssertionError(MESSAGE);
    }
  }
}
