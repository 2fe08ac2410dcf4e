package glomers.workbench.concurrent;

import glomers.common.node.Environment;
import glomers.workbench.finding.Located;
import glomers.workbench.guard.CarrierLocal;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.guard.ProgramGuard;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The threads of a simulated node, from its start until it crashes. In each of the node's events,
 * the threads that can continue take turns, in an order that the seed chooses. So a thread runs
 * within the event that woke it, as a callback does, and a sleep is a timer of the node.
 *
 * <p>An event has a <em>cause</em>: a message, a timer's task, or {@link #START}. Confined to the
 * simulation's threads.
 */
public final class NodeThreads {
  /** The cause of the event that makes and starts the program. */
  public static final Object START = "main";

  /**
   * The most threads that a node may have at once, and the longest chain of them at one instant.
   */
  private static final int MAX_THREADS = 20_000;

  private static final int PROGRESS_THREADS = 1_000;
  private static final int MAX_DESCRIBED = 3;
  private static final CarrierLocal<NodeThreads> CURRENT = new CarrierLocal<>(null);

  final Host host;
  final ProgramGuard guard;
  final ThreadObserver observer;
  final Monitors monitors = new Monitors(this);
  final StealingPool commonPool =
      new StealingPool(this, "ForkJoinPool.commonPool", ForkJoinCalls.getCommonPoolParallelism());
  final RandomGenerator choices;
  final RandomGenerator random;
  Thread.UncaughtExceptionHandler defaultHandler; // null unless the program sets it
  ForkJoinPool shownPool; // the common pool as the program sees it; null until it asks
  long lastNanoTime = -1;
  final Set<Thread> shutdownHooks = Collections.newSetFromMap(new IdentityHashMap<>());
  // The threads that wait for a state of the JDK, which does not wake them.
  final Map<SimulatedThread, BooleanSupplier> watching = new LinkedHashMap<>();

  private final Map<String, Integer> counts = new TreeMap<>();
  private final ThreadUse use;
  private final OwnThreads own = new OwnThreads(this);
  private final Set<SimulatedThread> alive = new LinkedHashSet<>();
  // Guarded by itself, because a lock that simulations share may wake a thread from outside.
  private final List<SimulatedThread> ready = new ArrayList<>();
  private SimulatedThread running; // null between turns
  private Throwable failure; // what ends the current event; usually null
  private long resumedNanos = -1;
  private int started;
  private boolean isStopped;

  /** The node that the threads belong to. */
  public interface Host extends Environment {
    /** Returns the name of the thread that handles a sender's messages. */
    String handlerOf(String sender);

    /** Reports an exception that has ended a thread, or a periodic task of an executor. */
    void died(Throwable thrown, boolean isTask);
  }

  /** {@code random} decides the order of the turns, and the JDK's random numbers. */
  public NodeThreads(
      ThreadUse use,
      Host host,
      ProgramGuard guard,
      ThreadObserver observer,
      RandomGenerator random) {
    this.use = use;
    this.host = host;
    this.guard = guard;
    this.observer = observer;
    this.random = random;
    choices = new SplittableRandom(random.nextLong());
  }

  /** Returns the node whose code is running. */
  static NodeThreads current() {
    ProgramGuard.endTrial(); // an initializer that needs a node must run once for each node
    return Objects.requireNonNull(CURRENT.get(), "no simulated node is running");
  }

  /** Returns the thread that has its turn; empty if the running code is on no simulated thread. */
  static Optional<SimulatedThread> runningThread() {
    return Optional.ofNullable(CURRENT.get()).map(node -> node.running);
  }

  SimulatedThread running() {
    return running;
  }

  /** Runs an event as soon as its thread is free. The event must call {@link #run}. */
  public void whenFree(Object cause, Runnable event) {
    if (!use.includes(ThreadUse.WAITS)) {
      event.run();
      return;
    }
    own.noteLongWait();
    own.submit(cause, event);
    boolean hasRun = true;
    while (hasRun && !isStopped) {
      hasRun = own.runQueued();
    }
  }

  /** Runs the code of an event, and then all threads that can continue. */
  public void run(Object cause, Runnable code) {
    if (use == ThreadUse.NONE) {
      code.run();
      return;
    }
    NodeThreads outer = CURRENT.get();
    CURRENT.set(this);
    try {
      if (use == ThreadUse.CLOCKS || cause instanceof Alarm) {
        code.run();
      } else {
        own.begin(cause, code);
      }
      runTurns();
    } finally {
      CURRENT.set(outer);
    }
  }

  private void runTurns() {
    for (SimulatedThread next = choose(); next != null; next = choose()) {
      running = next;
      guard.carry(next);
      try {
        observer.runs(next, next::takeTurn);
      } finally {
        running = null;
        guard.carry(null);
      }
      if (!next.isAlive()) {
        alive.remove(next);
      }
      throwFailure();
      if (next.executor instanceof StealingPool pool) {
        pool.afterTurn(next);
      }
      watching.forEach((thread, isReached) -> {
        if (isReached.getAsBoolean()) {
          LockSupport.unpark(thread.thread);
        }
      });
    }
  }

  private SimulatedThread choose() {
    synchronized (ready) {
      if (isStopped || ready.isEmpty()) {
        return null;
      }
      return ready.remove(ready.size() == 1 ? 0 : choices.nextInt(ready.size()));
    }
  }

  private void throwFailure() {
    Throwable thrown = failure;
    failure = null;
    if (thrown instanceof Error error) {
      throw error;
    } else if (thrown != null) {
      throw (RuntimeException) thrown;
    }
    guard.endIfStopped();
  }

  /** Passes an error or an unchecked exception of the running thread on to the current event. */
  void fail(Throwable thrown) {
    failure = thrown;
  }

  /** Notes that a thread has been started or woken. */
  void makeReady(SimulatedThread thread) {
    if (thread.number == 0) {
      thread.number = ++started;
      alive.add(thread);
      observer.starts(thread);
      thread.lineage = Objects.requireNonNullElseGet(thread.lineage, this::newLineage);
      limitThreads();
    } else if (thread.own != null && isWokenByRpc(thread)) {
      guard.blocked(ProgramFrames.place(" at ", thread.stack()));
    }
    synchronized (ready) {
      // Sorted, because the JDK's executors wake their threads in the order of hash codes.
      int at = Collections.binarySearch(ready, thread, Comparator.comparingInt(it -> it.number));
      ready.add(at < 0 ? -at - 1 : at, thread);
    }
  }

  /** Halts the node if it has too many threads. The JDK calls this, so it must not throw. */
  private void limitThreads() {
    if (alive.size() <= MAX_THREADS) {
      return;
    }
    if (alive.stream().anyMatch(it -> it.lineage.multiplies())) {
      guard.startsThreadsEndlessly();
    } else {
      String text = "it has " + MAX_THREADS + " threads that have not ended, and starts another";
      guard.refuse(Located.of(text, ProgramFrames.atCaller()));
    }
  }

  /** Returns the lineage of a thread that the running code starts, and halts an endless chain. */
  private Lineage newLineage() {
    boolean hasParent = running != null && running.isOfProgram();
    Lineage lineage = hasParent ? running.lineage.child(host.nanoTime()) : new Lineage();
    if (lineage.length() > MAX_THREADS) {
      guard.startsThreadsEndlessly();
    } else if (lineage.length() % PROGRESS_THREADS == PROGRESS_THREADS - 1) {
      guard.progress(); // so that the limit ends the chain, on a slow machine as on a fast one
    }
    return lineage;
  }

  /** Returns 0 at the first call with this name, and then the following numbers. */
  int count(String name) {
    return counts.merge(name, 1, Integer::sum) - 1;
  }

  /** Whether a thread has waited for a reply indirectly, as with {@code allOf} or a latch. */
  private boolean isWokenByRpc(SimulatedThread thread) {
    Object blocker = LockSupport.getBlocker(thread.thread);
    return running != null
        && running.own != null
        && running.own.completesRpc()
        && blocker != null
        && blocker.getClass().getName().matches(".*(CompletableFuture|CountDownLatch).*");
  }

  /** Whether another of the node's threads waits inside the class in which this one is blocked. */
  boolean mayBeBlockedByOwn(SimulatedThread blocked) {
    String type = blocked.stack()[0].getClassName().replaceFirst("\\$.*", "");
    return alive.stream()
        .filter(other -> other != blocked)
        .flatMap(other -> Arrays.stream(other.stack()))
        .anyMatch(frame -> frame.getClassName().startsWith(type));
  }

  /** Returns the living threads of a group that the program has made. */
  List<ProgramThread> threadsOf(ThreadGroup group) {
    if (group.equals(ProgramThread.MAIN)) {
      throw running.unsupported("uses the threads of the main group");
    }
    return alive.stream()
        .map(it -> it.face)
        .filter(it -> group.parentOf(it.getThreadGroup()))
        .toList();
  }

  /**
   * Replaces a plain thread group with the node's default handler, which may be null. The group
   * would pass an exception on to the handler of the workbench.
   */
  Thread.UncaughtExceptionHandler orDefault(Thread.UncaughtExceptionHandler handler) {
    return handler.getClass() == ThreadGroup.class ? defaultHandler : handler;
  }

  void died(Throwable thrown, boolean isTask) {
    guard.endIfStopped(); // the exception may wrap the error that ends the event
    host.died(thrown, isTask);
  }

  /** Returns a task that another thread can run after all that the running code has done. */
  Runnable handOver(Runnable task) {
    observer.releases(task);
    return () -> {
      observer.acquires(task);
      task.run();
    };
  }

  /** Sets an alarm. Its action must not wait. */
  Environment.Timer after(long nanos, Alarm.Kind kind, Runnable action) {
    guard.checkUse();
    return host.runLater(Duration.ofNanos(Math.max(0, nanos)), new Alarm(kind, action));
  }

  /**
   * Forgets all threads, as a crash does. They never run again, not even their {@code finally}
   * blocks, and the garbage collector frees them.
   */
  public void stop() {
    if (!isStopped) {
      own.noteLongWait();
    }
    isStopped = true;
    if (running != null) {
      guard.endCall();
    }
  }

  /** Describes the first task that has held up one of the node's own threads for long. */
  public Optional<Located> longWait() {
    if (!isStopped) {
      own.noteLongWait();
    }
    return own.longWait();
  }

  /** Says where the threads that the program has started wait; empty if none does. */
  public Optional<Located> programWaits() {
    Object[] sentences =
        alive.stream()
            .filter(thread -> thread.isOfProgram() && thread.line().isPresent())
            .map(thread -> Located.of("One of its threads ", thread.describe(), "."))
            .distinct()
            .limit(MAX_DESCRIBED)
            .toArray();
    return Optional.of(Located.sentences(sentences)).filter(_ -> sentences.length > 0);
  }

  /** Lets the pauses of a node not count as waits of its tasks. */
  public void resumed() {
    own.restartClocks();
    resumedNanos = host.nanoTime();
  }

  boolean hasJustResumed() {
    return resumedNanos == host.nanoTime();
  }
}
