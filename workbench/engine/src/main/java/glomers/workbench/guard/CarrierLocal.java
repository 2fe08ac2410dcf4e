package glomers.workbench.guard;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A thread-local variable that a simulation's thread shares with the virtual threads that it
 * carries. Thread-safe.
 */
public final class CarrierLocal<T> {
  private static final int MAX_VARIABLES = 8;
  private static final AtomicInteger COUNT = new AtomicInteger();
  private static final ThreadLocal<Object[]> VALUES =
      ThreadLocal.withInitial(() -> new Object[MAX_VARIABLES]);

  private final int index = COUNT.getAndIncrement();
  private final T initial;

  public CarrierLocal(T initial) {
    this.initial = initial;
  }

  /** Returns code that shares the current thread's variables, on whichever thread it runs. */
  public static Runnable shared(Runnable code) {
    Object[] values = VALUES.get();
    return () -> {
      VALUES.set(values);
      code.run();
    };
  }

  /** Returns an executor that runs code at once, and on any thread with the same variables. */
  public static Executor separate() {
    Object[] values = new Object[MAX_VARIABLES];
    return code -> {
      Object[] outer = VALUES.get();
      VALUES.set(values);
      try {
        code.run();
      } finally {
        VALUES.set(outer);
      }
    };
  }

  @SuppressWarnings("unchecked") // only set writes this element
  public T get() {
    Object value = VALUES.get()[index];
    return value == null ? initial : (T) value;
  }

  /** Sets the value; null restores the initial value. */
  public void set(T value) {
    VALUES.get()[index] = value;
  }
}
