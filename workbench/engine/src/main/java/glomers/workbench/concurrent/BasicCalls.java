package glomers.workbench.concurrent;

import glomers.workbench.guard.ProgramHooks;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;

/**
 * Replaces the calls that are harmless in a program without threads. On a thread that is not
 * simulated, they do what they would do if that thread were alone.
 */
public final class BasicCalls {
  private BasicCalls() {}

  /** Replaces the beginning of a {@code synchronized} block. */
  public static void enter(Object object) {
    Objects.requireNonNull(object, "the lock of a synchronized block is null");
    NodeThreads.runningThread().ifPresent(it -> it.node.monitors.enter(it, object));
  }

  public static void exit(Object object) {
    NodeThreads.runningThread().ifPresent(it -> it.node.monitors.exit(it, object));
  }

  public static void wait(Object object) throws InterruptedException {
    ProgramHooks.endIfWaiting(object);
    SimulatedThread thread = NodeThreads.runningThread().orElseThrow();
    thread.node.monitors.await(thread, object);
  }

  public static void notify(Object object) {
    NodeThreads.runningThread().ifPresent(it -> it.node.monitors.wake(it, object, false));
  }

  public static void notifyAll(Object object) {
    NodeThreads.runningThread().ifPresent(it -> it.node.monitors.wake(it, object, true));
  }

  @Static(Thread.class)
  public static boolean holdsLock(Object object) {
    return NodeThreads.runningThread().map(it -> it.node.monitors.holds(it, object)).orElse(true);
  }

  public static void lock(Lock lock) {
    NodeThreads.runningThread().ifPresentOrElse(it -> it.node.monitors.lock(it, lock), lock::lock);
  }

  /** The exception of a failed RPC has no stack trace, so this gives it the line that waited. */
  public static Object join(CompletableFuture<?> future) {
    ProgramHooks.endIfWaiting(future);
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getStackTrace().length == 0 ? new CompletionException(e.getCause()) : e;
    }
  }

  @Static(Thread.class)
  public static Thread currentThread() {
    return NodeThreads.runningThread().<Thread>map(it -> it.face).orElse(Thread.currentThread());
  }

  @Static(Thread.class)
  public static void onSpinWait() {
    NodeThreads.runningThread().ifPresent(_ -> WaitCalls.yield());
  }

  @Static(Thread.class)
  public static void setDefaultUncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler) {
    NodeThreads.current().defaultHandler = handler;
  }

  @Static(LockSupport.class)
  public static void unpark(Thread thread) {
    LockSupport.unpark(ProgramThread.behind(thread));
  }

  public static boolean isAlive(Thread thread) {
    return thread.getState() != Thread.State.NEW && thread.getState() != Thread.State.TERMINATED;
  }

  public static boolean isVirtual(Thread thread) {
    return thread instanceof ProgramThread face && face.isOfVirtual;
  }

  public static long threadId(Thread thread) {
    return thread.hashCode();
  }
}
