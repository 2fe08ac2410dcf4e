package glomers.common.node;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeoutException;

/**
 * Logs the exceptions that a program's own code throws, with their stack traces, so that a bug is
 * visible in every {@link Environment}. Thread-safe.
 */
final class FailureLog {
  /** Whether the current thread has set a timer since it began its last timer task. */
  private static final ThreadLocal<Boolean> HAS_SET_TIMER = new ThreadLocal<>();

  /** Tells threads apart. The threads themselves belong to the environment. */
  private static final ThreadLocal<Object> THREAD = ThreadLocal.withInitial(Object::new);

  private final Environment environment;
  private final Set<Throwable> logged =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  private final Queue<Late> late = new ConcurrentLinkedQueue<>();

  /** A stage that was derived from a completed one, and the thread that runs its callback. */
  private record Late(Stage<?> stage, Object thread) {}

  FailureLog(Environment environment) {
    this.environment = environment;
  }

  void timerSet() {
    HAS_SET_TIMER.set(true);
  }

  /**
   * Runs the task of a timer, and logs an exception that it throws. If it had set no other timer by
   * then, the log says so: a task that should run again and again has ended.
   *
   * @param isPeriodic whether the caller will set the next timer
   */
  void runTask(Runnable task, boolean isPeriodic) {
    HAS_SET_TIMER.set(isPeriodic);
    try {
      task.run();
    } catch (Exception | LinkageError | StackOverflowError | AssertionError e) {
      environment.report(new LogEntry.TimerFailed(!HAS_SET_TIMER.get(), e));
    }
    look();
  }

  /** Remembers a stage that may complete without calling its callbacks, for {@link #look}. */
  void lookLater(Stage<?> stage) {
    late.add(new Late(stage, THREAD.get()));
  }

  /** Checks the remembered stages. To be called whenever code of the program has run. */
  void look() {
    if (late.isEmpty()) {
      return; // as after almost every message
    }
    for (Iterator<Late> all = late.iterator(); all.hasNext(); ) {
      Late next = all.next();
      // Another thread may still be in the callback, which may yet throw.
      if (next.stage.isDone() || next.thread.equals(THREAD.get())) {
        all.remove();
        next.stage.look();
      }
    }
  }

  /**
   * Logs what a callback of an RPC threw, once, from the error of a stage. A failed RPC is not a
   * bug in the program and is not logged, and neither is the timeout of {@code orTimeout}. An
   * exception that a callback throws because of either is logged.
   */
  void addCallback(Throwable error) {
    addCallback(error, new ArrayList<>());
  }

  private void addCallback(Throwable error, List<Throwable> seen) {
    boolean isWrapper = error instanceof CompletionException && error.getCause() != null;
    if (isWrapper || isExpected(error)) {
      for (Throwable suppressed : error.getSuppressed()) { // thrown by a callback of a failed stage
        if (!seen.contains(suppressed)) { // a callback that wraps its error makes a cycle
          seen.add(suppressed);
          addCallback(suppressed, seen);
        }
      }
      if (isWrapper) {
        addCallback(error.getCause(), seen);
      }
    } else if (logged.add(error)) {
      environment.report(new LogEntry.CallbackFailed(error));
    }
  }

  private static boolean isExpected(Throwable error) {
    return error instanceof RpcException
        || error instanceof TimeoutException
        || error instanceof CancellationException;
  }
}
