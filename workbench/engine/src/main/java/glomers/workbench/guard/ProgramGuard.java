package glomers.workbench.guard;

import glomers.common.protocol.RecordMapper;
import glomers.workbench.loop.HeapWatch;
import glomers.workbench.text.Printable;
import java.io.UncheckedIOException;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.management.ManagementFactory;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Guards a simulation against its program: against code of the program that does not end within two
 * seconds, errors that nobody catches, and threads of the program's own.
 *
 * <p>The simulation runs on a thread of its own, and the caller's thread watches it. Java can't
 * stop a thread: if code of the program does not end, its thread is abandoned. It does not keep the
 * JVM alive, and ends when it uses its {@link glomers.common.node.Environment}, comes back, or asks
 * in a loop {@linkplain #endIfAbandoned whether it was abandoned}.
 *
 * <p>One guard is for one simulation. Each method says which thread calls it. The class is long
 * because its two threads share a few fields, whose order of access one should see at one look.
 */
public final class ProgramGuard {
  /** How often the caller's thread looks, in milliseconds. */
  private static final long LOOK_MILLIS = 50;

  /** The number of looks without progress after which the program's code has taken too long. */
  private static final int MOST_LOOKS = 40;

  /** The time limit that this makes, for messages. */
  private static final String LIMIT = MOST_LOOKS * LOOK_MILLIS / 1000 + " s";

  /** Maximum length of the description of a call, in characters. */
  private static final int MAX_CHARS = 200;

  /**
   * A call that sends more messages than this is an endless loop, which would fill the heap before
   * its time is up. The limit grows by {@link #SENDS_PER_CALL}, because a backlog grows with the
   * run.
   */
  private static final int MAX_SENDS = 100_000;

  private static final int SENDS_PER_CALL = 50;

  private static final Watched TRIAL = () -> "an initializer";
  private static final VarHandle CALLS;

  static {
    try {
      CALLS = MethodHandles.lookup().findVarHandle(ProgramGuard.class, "calls", long.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private static final ExecutorService THREADS =
      Executors.newCachedThreadPool(ProgramGuard::newThread);

  private static final ThreadLocal<ProgramGuard> CURRENT = new ThreadLocal<>();

  /**
   * Whether any simulation was abandoned or blocked, which is quicker to ask than about this one.
   */
  private static volatile boolean anyAbandoned;

  private Watched node; // the two are written before calls
  private Supplier<String> doing = () -> "";
  private long calls; // odd while code of the program runs
  private volatile Thread thread; // null before run
  private volatile boolean abandoned;
  private volatile Overrun flood; // null unless a call has sent too many messages
  private long sends; // in the running call
  private boolean isBlocked; // whether the running call has tried to wait
  private volatile String refused = ""; // what no simulation offers
  private final PrintedLines stdout = new PrintedLines(line -> node.printed(line, true));
  private final PrintedLines stderr = new PrintedLines(line -> node.printed(line, false));
  private boolean hasPrinted;
  private UncheckedIOException unwritable; // null unless the workbench can't write its files

  private final Orders orders;
  private final Statics statics = new Statics();
  private Optional<ProgramGuard> around = Optional.empty(); // of a trial, that of its simulation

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

  /** A node whose program is guarded. */
  public interface Watched {
    /** Its name. */
    String id();

    /**
     * Code of its program wrote a line to a standard stream of this process. By default, the line
     * is dropped. Called on the simulation's thread.
     *
     * @param toStdout whether to STDOUT, or else to STDERR
     */
    default void printed(String line, boolean toStdout) {}

    /** Code of its program found the heap full. Called on the simulation's thread. */
    default void ranOutOfMemory() {}

    /** Its own orders, if a replay of this node alone must draw the same again. */
    default Optional<Orders> orders() {
      return Optional.empty();
    }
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
  public <T> T run(Callable<T> simulation, Function<Overrun, T> onOverrun) {
    Future<T> end = THREADS.submit(() -> simulate(simulation));
    try {
      Optional<T> result = await(end);
      return result.isPresent() ? result.get() : onOverrun.apply(abandon());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", e);
    } catch (OutOfMemoryError e) {
      abandonAndWait(end);
      throw e;
    } finally {
      if (!end.isDone()) {
        setAbandoned();
        end.cancel(true);
      }
    }
  }

  /**
   * Gives the simulation's thread a limited time to end, because it holds the memory that the
   * caller needs to go on. This polls, since waiting for a future would allocate.
   */
  private void abandonAndWait(Future<?> end) {
    try {
      for (int looks = 0; looks < MOST_LOOKS && !end.isDone(); looks++) {
        setAbandoned();
        Thread.sleep(LOOK_MILLIS);
      }
      Thread.sleep(LOOK_MILLIS); // a future is done a moment before it lets go of its task
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private <T> T simulate(Callable<T> simulation) throws Exception {
    thread = Thread.currentThread();
    CURRENT.set(this);
    try {
      T result = simulation.call();
      if (!abandoned) { // otherwise a thread may still run the program's code
        statics.giveBack();
      }
      return result;
    } catch (Error e) {
      HeapWatch.releaseReserve();
      statics.discard();
      RecordMapper.forgetTypes();
      throw e;
    } finally {
      CURRENT.remove();
    }
  }

  /** Whether this JVM was started for a debugger, which stops threads at breakpoints. */
  public static boolean isDebugged() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .anyMatch(argument -> argument.contains("jdwp"));
  }

  /** The result, or empty if code of the program does not end. */
  private <T> Optional<T> await(Future<T> end) throws InterruptedException {
    StallDetector detector =
        new StallDetector(TimeUnit.MILLISECONDS.toNanos(MOST_LOOKS * LOOK_MILLIS), MOST_LOOKS);
    int alarms = HeapWatch.alarms();
    while (!detector.isStalled() || isDebugged()) {
      try {
        return Optional.of(end.get(LOOK_MILLIS, TimeUnit.MILLISECONDS));
      } catch (TimeoutException e) {
        HeapWatch.throwIfFullSince(alarms);
        detector.look((long) CALLS.getAcquire(this), thread);
      } catch (ExecutionException e) {
        if (flood != null) {
          break;
        }
        throw unchecked(e.getCause());
      }
    }
    return Optional.empty();
  }

  /**
   * Runs code of the program. Called on the simulation's thread.
   *
   * @param does what it does, for messages, such as "handling a message"; asked only if needed
   * @return the problem, if the program can't continue; a program logs an exception that it throws,
   *     and continues
   */
  public Optional<String> call(Watched of, Supplier<String> does, Runnable code) {
    // A node that starts lazily does so inside another call, and the count must then stay odd.
    int increment = calls % 2 == 0 ? 1 : 2;
    node = of;
    doing = does;
    sends = 0;
    CALLS.setRelease(this, calls + increment);
    Optional<String> problem = Optional.empty();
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
      node.ranOutOfMemory();
      problem = Optional.of(threw("ran out of memory", e));
    } catch (Error e) {
      problem = Optional.of(threw("threw " + e, e));
    } finally {
      CALLS.setRelease(this, calls + increment);
      isBlocked = false;
      if (hasPrinted) {
        stdout.finish();
        stderr.finish();
      }
    }
    if (unwritable != null) {
      throw unwritable; // whatever the program made of it
    }
    if (abandoned) {
      throw new AbandonedError();
    }
    return refused.isEmpty() ? problem : Optional.of(refused);
  }

  /**
   * Checks that the program may use its environment. Called on any thread.
   *
   * @throws Error if the simulation was abandoned
   * @throws IllegalStateException if the thread is one that the program started, or runs another
   *     simulation
   */
  public void checkUse() {
    ProgramGuard current = CURRENT.get();
    if (thread != null && current != null && current != this && !current.isTrial()) {
      current.refused =
          "the program used a Node object from another run. Simulated runs share one JVM, so"
              + " anything registered with the JDK, such as a logger's handler, outlives its run."
              + " Remove that registration, or run real processes with test or learn --real";
      throw new IllegalStateException(current.refused);
    }
    if (abandoned) {
      throw new AbandonedError();
    }
    Thread user = Thread.currentThread();
    if (thread != null && user != thread && current != this) {
      String text =
          "the program used its Node object from another thread, '"
              + user.getName()
              + "'. In a simulation, code may run only in handlers, timers and callbacks";
      refused = text;
      throw new IllegalStateException(text);
    }
  }

  /** Counts a message that the running call sends, and abandons a call that never stops sending. */
  void countSend() {
    if (++sends > MAX_SENDS + SENDS_PER_CALL * calls) {
      flood =
          Overrun.of(
              node.id(), words(), "even after it had sent " + MAX_SENDS + " messages", thread);
      setAbandoned();
      throw new AbandonedError();
    }
  }

  /**
   * Runs a static initializer for a {@linkplain RepeatableInitializers rewritten} class. If it
   * throws, the run fails, whatever the program catches: only the JVM knows what follows.
   */
  public static void initialize(MethodHandle initializer) {
    try {
      initializer.invokeExact();
    } catch (Throwable e) {
      running().ifPresent(guard -> guard.refused = "a static initializer threw " + e);
      throw new ExceptionInInitializerError(e);
    }
  }

  /**
   * Runs initializers for all simulations, unnoticed by the one that happens to be first, and
   * without its seed. Returns the immutable sets and maps that they made; empty if they threw an
   * error, printed or waited.
   */
  public static Optional<Set<Object>> onTrial(Runnable code) {
    ProgramGuard trial = new ProgramGuard(-1);
    trial.around = Optional.ofNullable(CURRENT.get());
    CURRENT.set(trial);
    try {
      boolean isHarmless = trial.call(TRIAL, () -> "", code).isEmpty() && !trial.hasPrinted;
      endIfAbandoned(); // the initializer's class has wrapped the error that ended it
      return Optional.of(trial.orders.constants).filter(any -> isHarmless);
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
   * Ends the code that the current thread runs if its simulation was abandoned, or if the code has
   * caught the exception from {@link #endIfWaiting}. Compiled programs call this in their loops.
   * Called on any thread.
   *
   * @throws Error if the code must end
   */
  public static void endIfAbandoned() {
    if (anyAbandoned) {
      ProgramGuard guard = CURRENT.get();
      if (guard != null && guard.around.orElse(guard).abandoned) {
        throw new AbandonedError();
      } else if (guard != null && guard.isBlocked) {
        throw new HaltedError();
      }
    }
  }

  /**
   * Ends the code that the current thread runs if it is about to wait for another thread, which a
   * simulation does not have. Compiled programs call this before they may wait. If the program
   * catches the exception, its next loop or method throws an error, so it can't retry. Called on
   * any thread.
   *
   * @param of a future, a queue, a latch, or what only another thread can end: a condition, or an
   *     object whose monitor is released
   * @throws IllegalStateException if the code would wait
   */
  public static void endIfWaiting(Object of) {
    boolean isReady =
        (of instanceof Future<?> future && future.isDone())
            || (of instanceof BlockingQueue<?> queue && !queue.isEmpty())
            || (of instanceof CountDownLatch latch && latch.getCount() == 0);
    ProgramGuard guard = isReady ? null : running().orElse(null);
    if (guard != null) {
      guard.refused =
          guard.node.id()
              + " made a blocking call"
              + ProgramFrames.place(new Throwable().getStackTrace())
                  .map(place -> " at " + place)
                  .orElse("")
              + ". In a simulation, blocking stops all nodes and the clock. To handle a reply when"
              + " it arrives, use node.rpc(…).thenAccept(reply -> …) or whenComplete((reply,"
              + " failure) -> …)";
      guard.isBlocked = true;
      anyAbandoned = true;
      throw new IllegalStateException(guard.refused);
    }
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
      CURRENT.remove();
    }
  }

  /** Another thread goes on with a call of the program's code. Called on the one that ran it. */
  public void handOver(Thread next) {
    statics.handOver(thread, next);
    thread = next;
    progress();
  }

  /** The time limit of the running call begins again. Called on the thread that runs it. */
  public void progress() {
    CALLS.setRelease(this, calls + 2);
  }

  /** The guard of the program whose code the current thread runs, if any. Called on any thread. */
  static Optional<ProgramGuard> running() {
    ProgramGuard guard = CURRENT.get();
    return guard != null && guard.calls % 2 == 1 ? Optional.of(guard) : Optional.empty();
  }

  /** The static fields of a node that is about to start. */
  public Statics.OfNode newStatics() {
    return statics.new OfNode();
  }

  Statics statics() {
    return statics;
  }

  Orders orders() {
    return node == null ? orders : node.orders().orElse(orders);
  }

  /** The node whose code runs. Called on the simulation's thread. */
  String nodeId() {
    return node.id();
  }

  /** Code of the program prints. Called on the simulation's thread. */
  void print(byte[] bytes, int offset, int length, boolean toStdout) {
    checkUse();
    hasPrinted = true;
    (toStdout ? stdout : stderr).add(bytes, offset, length);
  }

  private Overrun abandon() {
    // The thread's stack must be read while the code still runs.
    Overrun overrun =
        flood != null ? flood : Overrun.of(node.id(), words(), "within " + LIMIT, thread);
    setAbandoned();
    return overrun;
  }

  private void setAbandoned() {
    abandoned = true;
    anyAbandoned = true;
  }

  private String threw(String what, Error e) {
    return node.id()
        + " "
        + what
        + " while "
        + words()
        + ProgramFrames.place(e.getStackTrace()).map(place -> ", at " + place).orElse("");
  }

  private String words() {
    return Printable.text(doing.get(), MAX_CHARS);
  }

  private static RuntimeException unchecked(Throwable cause) {
    if (cause instanceof Error error) {
      throw error;
    }
    return cause instanceof RuntimeException exception
        ? exception
        : new IllegalStateException(cause);
  }

  private static Thread newThread(Runnable task) {
    Thread thread = new Thread(task, "simulation");
    thread.setDaemon(true); // an abandoned simulation must not keep the JVM alive
    return thread;
  }
}
