package glomers.workbench.guard;

import glomers.common.node.Node;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;

/**
 * The methods that a program calls once it has been rewritten. Each consults the current thread's
 * {@link ProgramGuard}, if there is one. Thread-safe.
 */
public final class ProgramHooks {
  /** The advice for code that waits on one of the node's own threads. */
  public static final String START_A_THREAD =
      "To wait without holding up the node, start a thread: Thread.startVirtualThread(() -> …)";

  private ProgramHooks() {}

  /**
   * Ends the current call if it was halted, or if its simulation was abandoned. Every method and
   * loop of the program calls this, so catching the error does not keep the call alive.
   *
   * @throws Error if the call must end
   */
  public static void endIfStopped() {
    ProgramGuard guard = ProgramGuard.anyStopped ? ProgramGuard.current() : null;
    if (guard != null) {
      guard.endIfStopped();
    }
  }

  /**
   * Ends the current call if one of the node's own threads is about to wait for a reply. If the
   * node's threads are not simulated, any wait ends the call.
   *
   * @param target a future, a queue or a latch; or a condition or a monitor, which always waits
   * @throws Error if the call would wait
   */
  public static void endIfWaiting(Object target) {
    endIfStopped();
    boolean isReady =
        (target instanceof Future<?> future && future.isDone())
            || (target instanceof BlockingQueue<?> queue && !queue.isEmpty())
            || (target instanceof CountDownLatch latch && latch.getCount() == 0);
    ProgramGuard guard = isReady || target == null ? null : ProgramGuard.running().orElse(null);
    if (guard != null && guard.carried().filter(it -> it.mayWaitFor(target)).isEmpty()) {
      guard.node().blocked();
      throw guard.blocked(ProgramFrames.atCaller());
    }
  }

  /** Whether an object is the future of an RPC, or is derived from one. */
  public static boolean isOfRpc(Object target) {
    return target instanceof Future && target.getClass().getPackage() == Node.class.getPackage();
  }
}
