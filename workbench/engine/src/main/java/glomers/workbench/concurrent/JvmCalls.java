package glomers.workbench.concurrent;

import java.util.Objects;

/** Replaces the calls that would read or change the JVM, which all simulated nodes share. */
public final class JvmCalls {
  /** The common pool and the node's own threads are those of such a machine. */
  static final int PROCESSORS = 2;

  private JvmCalls() {}

  public static int availableProcessors(Runtime runtime) {
    return PROCESSORS;
  }

  /** The hook never runs, because a node is killed at the end of a test. */
  public static void addShutdownHook(Runtime runtime, Thread hook) {
    if (BasicCalls.isAlive(hook)) {
      throw new IllegalArgumentException("Hook already running");
    } else if (!NodeThreads.current().shutdownHooks.add(hook)) {
      throw new IllegalArgumentException("Hook previously registered");
    }
  }

  public static boolean removeShutdownHook(Runtime runtime, Thread hook) {
    return NodeThreads.current().shutdownHooks.remove(Objects.requireNonNull(hook));
  }

  @Static(Thread.class)
  public static Thread.UncaughtExceptionHandler getDefaultUncaughtExceptionHandler() {
    return NodeThreads.current().defaultHandler;
  }

  @Static(Thread.class)
  public static void setDefaultUncaughtExceptionHandler(Thread.UncaughtExceptionHandler handler) {
    NodeThreads.current().defaultHandler = handler;
  }
}
