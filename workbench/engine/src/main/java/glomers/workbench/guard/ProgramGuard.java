package glomers.workbench.guard;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.loop.HeapWatch;
import glomers.workbench.text.Printable;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Makes a simulation's calls into its program, and turns what goes wrong in a call into a problem
 * to report: an uncaught error, a blocking call, endless sending, or what no simulation offers. A
 * {@link CallWatchdog} limits the time of each call.
 *
 * <p>One guard is for one simulation. Each method says which thread calls it.
 */
public final class ProgramGuard {
  /** Maximum length of the description of a call, in characters. */
  private static final int MAX_CHARS = 200;

  /**
   * A call that sends more messages than this is an endless loop, which would fill the heap before
   * its time is up. The limit grows by {@link #SENDS_PER_CALL} with each call, because a backlog
   * grows with the run.
   */
  private static final int MAX_SENDS = 100_000;

  private static final int SENDS_PER_CALL = 100;

  private static final String BLOCKING =
      ". While a handler, a callback or a timer task waits, the messages or timers behind it wait,"
          + " too. To handle a reply when it arrives, use node.rpc(…).thenAccept(reply -> …) or"
          + " whenComplete((reply, failure) -> …). "
          + ProgramHooks.START_A_THREAD;

  private static final GuardedNode TRIAL = () -> "an initializer";
  private static final CarrierLocal<ProgramGuard> CURRENT = new CarrierLocal<>(null);

  /**
   * Whether any call in this JVM was abandoned or halted. Until then, loops need no other check.
   */
  static volatile boolean anyStopped;

  private final CallWatchdog watchdog = new CallWatchdog(this::overrun);
  private GuardedNode node; // these two are published by the next report of progress
  private Supplier<String> doing = () -> "";
  private long sendAllowance = MAX_SENDS;
  private long sends; // in the running call
  private boolean isHalted; // whether the running call must have no further effect
  private volatile Finding refused; // null unless the program has blocked, or can't be simulated
  private volatile Carried carried; // null unless a simulated thread has its turn
  private final PrintedLines stdout = new PrintedLines(line -> node.printed(line, true));
  private final PrintedLines stderr = new PrintedLines(line -> node.printed(line, false));
  private boolean hasPrinted;
  private UncheckedIOException unwritable; // null unless the workbench can't write its files

  private final Orders orders;
  private Optional<ProgramGuard> around = Optional.empty(); // of a trial, that of its simulation

  /** A virtual thread of a node, which runs on top of the simulation's thread. */
  public interface Carried {
    Thread thread();

    /** Whether the thread may wait for a future, a queue, or any other object. */
    boolean mayWaitFor(Object target);
  }

  /** A guard for code that runs without a scenario. */
  public ProgramGuard() {
    this(0);
  }

  /**
   * @param seed decides the {@link Orders} of the program's sets and maps
   */
  public ProgramGuard(long seed) {
    orders = new Orders(seed);
  }

  /**
   * Ends the thread of a simulation that was abandoned. An error, so that no handler catches it.
   */
  private static final class AbandonedError extends Error {
    private static final long serialVersionUID = 1L;

    AbandonedError() {
      super("the simulation was abandoned", null, false, false);
    }
  }

  /** Ends code of a node that has crashed or blocked. An error, so that no handler catches it. */
  public static final class HaltedError extends Error {
    private static final long serialVersionUID = 1L;

    HaltedError() {
      super("the node has halted", null, false, false);
    }
  }

  /** What to throw in the program's code if its node has crashed. */
  public static Error crashed() {
    return new HaltedError();
  }

  /**
   * Runs a simulation on another thread, and waits for its end.
   *
   * @param onOverrun makes the result if code of the program does not end; called on this thread,
   *     when the simulation does nothing more
   * @throws IllegalStateException if this thread is interrupted, and stays so; the simulation is
   *     then abandoned
   */
  public <T> T run(Callable<T> simulation, Function<Finding, T> onOverrun) {
    return watchdog.run(() -> simulate(simulation), onOverrun);
  }

  private <T> T simulate(Callable<T> simulation) throws Exception {
    watchdog.watch(Thread.currentThread());
    CURRENT.set(this);
    try {
      return simulation.call();
    } catch (Error e) {
      HeapWatch.releaseReserve();
      throw e;
    } finally {
      CURRENT.set(null);
    }
  }

  /**
   * Runs code of the program. Called on the simulation's thread.
   *
   * @param does what it does, for messages, such as "handling a message"; asked only if needed
   * @return the problem, if the program can't continue; a program logs an exception that it throws,
   *     and continues
   */
  public Optional<Finding> call(GuardedNode of, Supplier<String> does, Runnable code) {
    boolean isNested = watchdog.isInCall(); // a node that starts lazily does so in another call
    node = of;
    doing = does;
    sends = 0;
    advance(true);
    Optional<Finding> problem = Optional.empty();
    try {
      code.run();
    } catch (AbandonedError e) {
      throw e;
    } catch (HaltedError e) {
      // It does nothing more.
    } catch (OutOfMemoryError e) {
      if (!ProgramFrames.isInnermost(e.getStackTrace())) {
        throw e; // the workbench's own data need too much
      }
      HeapWatch.releaseReserve();
      node.ranOutOfMemory();
      problem = Optional.of(threw("ran out of memory", e));
    } catch (Error e) {
      problem = Optional.of(threw("threw " + e, e));
    } finally {
      advance(isNested);
      isHalted = false;
      if (hasPrinted) {
        stdout.finish();
        stderr.finish();
      }
    }
    if (unwritable != null) {
      throw unwritable; // whatever the program made of it
    }
    if (watchdog.isAbandoned()) {
      throw new AbandonedError();
    }
    return refused == null ? problem : Optional.of(refused);
  }

  /**
   * Checks that the program may use its environment. Called on any thread.
   *
   * @throws Error if the call must end, or if the thread runs another simulation
   * @throws IllegalStateException if the program started the thread
   */
  public void checkUse() {
    ProgramGuard current = CURRENT.get();
    Thread thread = watchdog.thread();
    if (thread != null && current != null && current != this && !current.isTrial()) {
      throw current.halt(
          current.failed(
              Located.of(
                  "the program used a Node object from another run",
                  ProgramFrames.atCaller(),
                  ". Simulated runs share one JVM, so"
                      + " anything registered with the JDK, such as a logger's handler, outlives its run."
                      + " Remove that registration, or run real processes with test or learn --real")));
    }
    endIfStopped();
    Thread user = Thread.currentThread();
    if (thread != null && user != thread && current != this) {
      String text = "the program used its Node object from a real thread, '" + user.getName() + "'";
      refused = notSimulated(Located.of(text));
      throw new IllegalStateException(text);
    }
  }

  /** Throws an error if the simulation was abandoned, or if the running call was halted. */
  public void endIfStopped() {
    if (around.orElse(this).watchdog.isAbandoned()) {
      throw new AbandonedError();
    } else if (isHalted) {
      throw new HaltedError();
    }
  }

  /**
   * Makes the running call fail, and returns the error that ends it. The call can't send, print or
   * log any more, so the error stays out of the node's log even if a future captures it.
   */
  private Error halt(Finding problem) {
    refused = isHalted ? refused : problem;
    endCall();
    return new HaltedError();
  }

  /** Lets the running call have no further effect, and ends it at its next method or loop. */
  public void endCall() {
    isHalted = true;
    anyStopped = true;
  }

  /** Halts the running call, because one of the node's own threads waits for a reply. */
  public Error blocked(Located place) {
    return halt(failed(Located.of(node.id() + " made a blocking call", place, BLOCKING)));
  }

  /** Halts the running call, which starts a thread of an endless series. */
  public Error startsThreadsEndlessly() {
    Located text =
        Located.of(node.id() + "'s threads start threads without end", ProgramFrames.atCaller());
    return halt(new Finding(FindingKind.THREADS_MULTIPLY, Optional.of(node.id()), text));
  }

  /** Halts the running call, because the program does what a simulation can't imitate. */
  public Error refuse(Located what) {
    return halt(notSimulated(what));
  }

  /** Ends the initializers that run {@linkplain #onTrial on trial}, if any do. */
  public static void endTrial() {
    ProgramGuard guard = CURRENT.get();
    if (guard != null && guard.isTrial()) {
      throw guard.refuse(Located.EMPTY);
    }
  }

  /** Sets the thread that has its turn; null between turns. */
  public void carry(Carried thread) {
    carried = thread;
  }

  Optional<Carried> carried() {
    return Optional.ofNullable(carried);
  }

  /** Counts a message that the running call sends, and abandons a call that never stops sending. */
  void countSend() {
    if (++sends > sendAllowance) {
      watchdog.abandonCall("even after it had sent " + MAX_SENDS + " messages");
      throw new AbandonedError();
    }
  }

  /**
   * Runs initializers for all simulations, unnoticed by the one that happens to be first, and
   * without its seed.
   *
   * @param code runs the initializers; it gets a live view of the immutable sets and maps they make
   * @return whether the code returned true, and neither printed nor waited
   */
  public static boolean onTrial(Predicate<Set<Object>> code) {
    ProgramGuard trial = new ProgramGuard(-1);
    trial.around = Optional.ofNullable(CURRENT.get());
    CURRENT.set(trial);
    try {
      boolean[] result = {false};
      Optional<Finding> problem =
          trial.call(TRIAL, () -> "", () -> result[0] = code.test(trial.orders.constants));
      trial.endIfStopped(); // the initializer's class has wrapped the error that ended it
      return result[0] && problem.isEmpty() && !trial.hasPrinted;
    } finally {
      CURRENT.set(trial.around.orElse(null));
    }
  }

  boolean isTrial() {
    return node == TRIAL;
  }

  /** Lets the simulation end with an error that the program only met. Returns the error. */
  UncheckedIOException unwritable(UncheckedIOException e) {
    unwritable = e;
    return e;
  }

  /**
   * Runs code of the simulation on this thread, which takes turns with others. Called on a thread
   * other than that of the simulation.
   */
  public void lend(Runnable code) {
    CURRENT.set(this);
    try {
      code.run();
    } finally {
      CURRENT.set(null);
    }
  }

  /** Another thread goes on with a call of the program's code. Called on the one that ran it. */
  public void handOver(Thread next) {
    watchdog.watch(next);
    progress();
  }

  /** The time limit of the running call begins again. Called on the thread that runs it. */
  public void progress() {
    advance(watchdog.isInCall());
  }

  /** Reports progress. Entering and leaving the program each earn half of a call's sends. */
  private void advance(boolean isInCall) {
    sendAllowance += isInCall == watchdog.isInCall() ? SENDS_PER_CALL : SENDS_PER_CALL / 2;
    watchdog.reportProgress(isInCall);
  }

  /** Returns the guard of the current thread's simulation, or null. */
  static ProgramGuard current() {
    return CURRENT.get();
  }

  /** The guard of the program whose code the current thread runs, if any. Called on any thread. */
  static Optional<ProgramGuard> running() {
    ProgramGuard guard = CURRENT.get();
    return guard != null && guard.watchdog.isInCall() ? Optional.of(guard) : Optional.empty();
  }

  Orders orders() {
    return orders;
  }

  /** The node whose code runs. Called on the simulation's thread. */
  GuardedNode node() {
    return node;
  }

  /**
   * Code of the program prints. Called on the simulation's thread. Drops the output of a halted
   * call instead of throwing, because an error would leave the text in the buffer of the shared
   * {@code PrintStream}, where the next caller would find it.
   */
  void print(byte[] bytes, int offset, int length, boolean toStdout) {
    if (!isHalted) {
      endIfStopped(); // nothing else ends an abandoned loop that is in the JDK's code
      hasPrinted = true;
      (toStdout ? stdout : stderr).add(bytes, offset, length);
    }
  }

  /**
   * Describes the running call, which has not ended in time.
   *
   * @param limit the limit that it exceeded, such as "within 2 s"
   */
  private Finding overrun(String limit) {
    Optional<Thread> simulated = carried().map(Carried::thread);
    Thread thread = simulated.orElse(watchdog.thread());
    Located place = ProgramFrames.place(" at ", thread.getStackTrace());
    // A simulated thread may be between two turns, so only its carrier shows whether code runs.
    boolean isRunning = watchdog.thread().getState() == Thread.State.RUNNABLE;
    if (simulated.isPresent() && !isRunning) { // such as a wait in a static initializer
      return notSimulated(Located.of("the JVM can't suspend the thread that waits", place));
    }
    Located text =
        Located.of(
            node.id() + " did not finish " + words() + " " + limit,
            ". Its thread was " + (isRunning ? "running" : "waiting"),
            place,
            simulated.isPresent()
                ? ". Virtual time stands still while code runs, so the test can't continue. Look"
                    + " for a loop that neither ends, sleeps nor waits. To run a loop that spins, use test or learn --real"
                : ". All nodes of a simulation share one thread, so the test can't continue. Look"
                    + " for an infinite loop or a blocking call");
    return new Finding(FindingKind.HANDLER_TIMEOUT, Optional.of(node.id()), text);
  }

  private Finding threw(String what, Error e) {
    return failed(
        Located.of(
            node.id() + " " + what + " while " + words(),
            ProgramFrames.place(", at ", e.getStackTrace())));
  }

  private Finding failed(Located text) {
    return new Finding(FindingKind.PROGRAM_FAILED, Optional.of(node.id()), text);
  }

  private Finding notSimulated(Located what) {
    Located text =
        Located.of(
            node.id() + " can't be simulated: ",
            what,
            ". To run real processes, use test or learn --real");
    return new Finding(FindingKind.NOT_SIMULATED, Optional.of(node.id()), text);
  }

  private String words() {
    return Printable.text(doing.get(), MAX_CHARS);
  }
}
