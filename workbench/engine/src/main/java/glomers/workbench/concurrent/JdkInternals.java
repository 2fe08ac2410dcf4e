package glomers.workbench.concurrent;

import java.lang.reflect.Constructor;
import java.util.Optional;
import java.util.concurrent.Executor;

/**
 * Creates virtual threads that have a scheduler of ours. The JDK has no public way to do that, so
 * this is the one class that uses its internals. Thread-safe.
 */
public final class JdkInternals {
  private static final String TRACKING = "jdk.trackAllThreads";

  /** The second option lets the JVM collect the threads of a crashed node, which never end. */
  public static final String OPTIONS =
      "--add-opens=java.base/java.lang=ALL-UNNAMED -D" + TRACKING + "=false";

  private static final Optional<Constructor<?>> BUILDER = findBuilder();

  private JdkInternals() {}

  /** Says why this JVM can't simulate threads; empty if it can. */
  public static Optional<String> obstacle() {
    if (!Object.class.getModule().isOpen("java.lang", JdkInternals.class.getModule())
        || !"false".equals(System.getProperty(TRACKING))) {
      return Optional.of("To simulate threads, start Java with these options: " + OPTIONS);
    }
    return BUILDER.isPresent()
        ? Optional.empty()
        : Optional.of("This JDK can't simulate threads, but JDK 25 can");
  }

  /** Returns a thread that passes a task to {@code scheduler} whenever it can continue. */
  static Thread unstarted(Executor scheduler, Runnable code) {
    try {
      return ((Thread.Builder) BUILDER.orElseThrow().newInstance(scheduler)).unstarted(code);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Optional<Constructor<?>> findBuilder() {
    try {
      Constructor<?> builder = Thread.ofVirtual().getClass().getDeclaredConstructor(Executor.class);
      return builder.trySetAccessible() ? Optional.of(builder) : Optional.empty();
    } catch (NoSuchMethodException e) {
      return Optional.empty();
    }
  }
}
