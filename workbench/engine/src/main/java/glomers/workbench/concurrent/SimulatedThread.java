package glomers.workbench.concurrent;

import glomers.workbench.finding.Located;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.CarrierLocal;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.guard.ProgramHooks;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;

/**
 * A thread of a simulated node. It runs only during its turn, on top of the simulation's thread.
 * Confined to the simulation's threads, except for {@link #schedule}.
 */
public final class SimulatedThread implements ProgramGuard.Carried {
  private static final long POLL_NANOS = 20_000;

  // How often a thread polls for a monitor or a lock of the JVM until the simulation gives up.
  private static final int MAX_POLLS = 500_000;
  private static final int MAX_POLLS_IF_SUSPECT = 5_000;

  private static final Pattern PARKING =
      Pattern.compile(
          "java.util.concurrent|java.lang.(System|Thread|VirtualThread)|jdk.internal.(misc|vm)");

  final NodeThreads node;
  final ProgramThread face; // what the program sees as this thread
  final Thread thread;
  int number; // in the order of the starts on its node; 0 until it is started
  OwnThread own; // null if the program has started it
  Object executor; // whose tasks it runs; usually null
  Object awaited; // what the program's latest call that may wait was made on
  boolean hasTimedOut; // whether an alarm has interrupted its wait
  boolean isTimed; // whether an alarm will end its wait
  int yields; // since it last waited
  Lineage lineage; // null until it is started

  // The JDK's task that continues the thread; null while the thread waits. Guarded by this.
  private Runnable continuation;
  private boolean hasTurn; // guarded by this

  SimulatedThread(NodeThreads node, ProgramThread face) {
    this.node = node;
    this.face = face;
    thread = JdkInternals.unstarted(this::schedule, CarrierLocal.shared(this::run));
  }

  @SuppressWarnings("DoNotCall") // the face is never started, so its code runs on this thread
  private void run() {
    try {
      face.run();
    } catch (Throwable e) {
      uncaught(e);
    }
  }

  /** Handles what ends the program's code on this thread. */
  void uncaught(Throwable thrown) {
    try {
      if (thrown instanceof OutOfMemoryError || thrown instanceof ProgramGuard.HaltedError) {
        node.fail(thrown);
      } else if (!isHandled(thrown)) {
        node.died(thrown, /* isTask= */ false);
      }
    } catch (RuntimeException | Error e) {
      node.fail(e);
    }
  }

  private boolean isHandled(Throwable thrown) {
    node.guard.endIfStopped();
    Thread.UncaughtExceptionHandler handler = node.orDefault(face.getUncaughtExceptionHandler());
    try {
      if (handler != null) {
        handler.uncaughtException(face, thrown);
      }
      return handler != null;
    } catch (RuntimeException ignored) {
      return false; // the JVM ignores it, too
    }
  }

  /**
   * The JDK calls this when the thread can continue, on the thread that has started or woken it.
   */
  private void schedule(Runnable next) {
    boolean wakes;
    synchronized (this) {
      wakes = continuation == null && !hasTurn;
      continuation = next;
    }
    if (wakes) {
      node.makeReady(this);
    }
  }

  /**
   * Runs the thread until it ends, or waits for something on its node. Simulations share some
   * locks, such as those of Jackson and of class loaders. Waiting for one of them must not end the
   * turn, or else the order of the turns would depend on the machine.
   */
  void takeTurn() {
    if (executor != null) {
      node.observer.acquires(executor);
    }
    do {
      awaitContinuation().run();
    } while (!endsTurn());
  }

  private Runnable awaitContinuation() {
    for (int polls = 0; ; polls++) {
      synchronized (this) {
        hasTurn = true;
        if (continuation != null) {
          Runnable next = continuation;
          continuation = null;
          return next;
        }
      }
      if (polls == MAX_POLLS || (polls == MAX_POLLS_IF_SUSPECT && node.mayBeBlockedByOwn(this))) {
        throw unsupported(
            "waits for a lock inside the JDK, which another thread holds while it waits");
      }
      node.guard.endIfStopped();
      node.guard.progress();
      LockSupport.parkNanos(POLL_NANOS);
    }
  }

  private boolean endsTurn() {
    Thread.State state = thread.getState();
    if (state == Thread.State.TIMED_WAITING) {
      throw unsupported("waits for the machine's clock");
    }
    boolean ends = state == Thread.State.TERMINATED || waitsOnNode();
    synchronized (this) {
      hasTurn = !ends || continuation != null;
      return !hasTurn;
    }
  }

  /** A thread that waits for a monitor of the JVM has no blocker. */
  private boolean waitsOnNode() {
    Object blocker = LockSupport.getBlocker(thread);
    boolean isLock = blocker != null && blocker.getClass().getName().contains("Lock$");
    return isLock ? !ProgramFrames.isLibrary(lockUser()) : blocker != null;
  }

  /** Returns the class whose code uses the lock that the thread waits for. */
  private String lockUser() {
    return Arrays.stream(stack())
        .map(StackTraceElement::getClassName)
        .filter(name -> !PARKING.matcher(name).lookingAt())
        .findFirst()
        .orElseThrow();
  }

  /** Ends the run without a verdict, because this thread does what a simulation can't imitate. */
  Error unsupported(String does) {
    return node.guard.refuse(Located.of("a thread " + does, ProgramFrames.place(", at ", stack())));
  }

  @Override
  public Thread thread() {
    return thread;
  }

  @Override
  public boolean mayWaitFor(Object target) {
    awaited = target;
    yields = 0;
    return own == null || !awaitsReply();
  }

  private boolean awaitsReply() {
    return ProgramHooks.isOfRpc(awaited) && !((Future<?>) awaited).isDone();
  }

  /** Whether the program has started this thread. Otherwise it is one of the node's own. */
  public boolean isOfProgram() {
    return own == null;
  }

  /** Whether the program has interrupted the thread, which has not noticed yet. */
  public boolean isInterrupted() {
    return thread.isInterrupted() && !hasTimedOut;
  }

  /** Returns the name that the program has given the thread, if it has. */
  public Optional<String> name() {
    return Optional.of(face.getName())
        .filter(name -> !name.matches("|ForkJoin.*|(Thread|Timer|pool-\\d+-thread)-\\d+"));
  }

  public boolean isAlive() {
    return thread.isAlive();
  }

  /** Returns the state that a real thread would have. */
  Thread.State state() {
    if (thread.getState() != Thread.State.WAITING) {
      return thread.getState();
    } else if (Monitors.isEntering(this)) {
      return Thread.State.BLOCKED;
    }
    return isTimed ? Thread.State.TIMED_WAITING : Thread.State.WAITING;
  }

  StackTraceElement[] stack() {
    return thread.getStackTrace();
  }

  /** Returns the program's line at which the thread waits; empty if it is idle or has ended. */
  public Optional<SourceLocation> line() {
    return ProgramFrames.innermostLine(stack());
  }

  /** Says what the waiting thread does, such as "sleeps" or "waits for a lock". */
  public String activity() {
    return Activity.of(stack(), awaitsReply());
  }

  /** Like {@link #activity}, followed by the line. */
  Located describe() {
    return Located.of(activity(), ProgramFrames.place(" at ", stack()));
  }
}
