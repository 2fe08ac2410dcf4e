package glomers.workbench.concurrent;

import java.lang.Thread.UncaughtExceptionHandler;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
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

  @Static(LockSupport.class)
  public static void unpark(Thread thread) {
    LockSupport.unpark(ProgramThread.behind(thread));
  }

  public static boolean isAlive(Thread thread) {
    return ProgramThread.behind(thread).isAlive();
  }

  public static boolean isVirtual(Thread thread) {
    return thread instanceof ProgramThread face && face.isOfVirtual;
  }

  public static long threadId(Thread thread) {
    return thread instanceof ProgramThread face ? face.id : thread.threadId();
  }

  public static void setDaemon(Thread thread, boolean isDaemon) {
    if (isVirtual(thread) && !isDaemon) {
      throw new IllegalArgumentException("'false' not legal for virtual threads");
    } else if (isAlive(thread)) {
      throw new IllegalThreadStateException();
    }
    thread.setDaemon(isDaemon);
  }

  /** A virtual thread checks the priority, and then ignores it. */
  @SuppressWarnings("ThreadPriorityCheck") // the program asks for it
  public static void setPriority(Thread thread, int priority) {
    thread.setPriority(priority);
    if (isVirtual(thread)) {
      thread.setPriority(Thread.NORM_PRIORITY);
    }
  }

  public static void uncaughtException(
      UncaughtExceptionHandler handler, Thread thread, Throwable thrown) {
    UncaughtExceptionHandler used = NodeThreads.current().orDefault(handler);
    if (used == null) {
      thrown.printStackTrace(System.err);
    } else {
      used.uncaughtException(thread, thrown);
    }
  }

  public static ThreadFactory getThreadFactory(ThreadPoolExecutor pool) {
    return pool.getThreadFactory() instanceof Workers it ? it.factory : pool.getThreadFactory();
  }
}
