package glomers.workbench.guard;

import glomers.workbench.finding.Located;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;

/**
 * The methods that a program calls after {@link EndableLoops} has rewritten it. Each consults the
 * current thread's {@link ProgramGuard}, if there is one. Thread-safe.
 */
public final class ProgramHooks {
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
   * Ends the current call if it is about to wait for another thread, which a simulation does not
   * have.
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
    if (guard != null) {
      guard.node().blocked();
      throw guard.halt(
          Located.of(
              guard.node().id() + " made a blocking call",
              ProgramFrames.atCaller(),
              ". In a simulation, blocking stops all nodes and the clock. To handle a reply when"
                  + " it arrives, use node.rpc(…).thenAccept(reply -> …) or whenComplete((reply,"
                  + " failure) -> …)"));
    }
  }
}
