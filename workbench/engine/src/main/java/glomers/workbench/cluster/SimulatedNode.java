package glomers.workbench.cluster;

import glomers.common.node.Environment;
import glomers.common.node.LogEntry;
import glomers.common.node.NodeProgram;
import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Message;
import glomers.workbench.concurrent.Alarm;
import glomers.workbench.concurrent.NodeThreads;
import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.guard.GuardedEnvironment;
import glomers.workbench.guard.GuardedNode;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.loop.HeapWatch;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.RandomStreams;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * One simulated node, and the {@link Environment} that its program runs in. Its clock is the
 * loop's. While it is paused, its messages and timers queue up in order. Confined to the event-loop
 * thread. The class is long because it has all that a program sees of its node.
 */
final class SimulatedNode implements NodeThreads.Host, Network.Endpoint, GuardedNode {
  /** The maximum number of messages that queue up while it is paused. */
  static final int MAX_WAITING = 100_000;

  /**
   * The maximum number of timers that may fire within 1 ms. Without a limit, a timer that sets
   * itself again without delay would stop virtual time.
   */
  private static final int MAX_TIMERS = 1_000_000;

  private static final long WINDOW_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private static final long MAX_OFFSET_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final String MULTIPLY =
      "'s timers multiply: their tasks keep setting more timers than they replace, and there are"
          + " thousands. If you use %s, don't call it again in its task, which repeats by itself";

  private final String id;
  private final EventLoop loop;
  private final Cluster.Listener listener;
  private final RandomGenerator random;
  private final NodeRuntime runtime;
  private final ProgramGuard guard;
  private final NodeThreads threads;
  private final Deque<Runnable> waiting = new ArrayDeque<>(); // calls of the program's code
  private final NodeLog logFile;
  private final NodeObserver observer;
  private final RecentLog recentLog;
  private int waitingMessages;
  private long timerWindow;
  private int timersInWindow;
  private NodeTimer firing; // null outside a timer's task
  private double timerPhase;
  private long largestOffset;
  private boolean paused;
  private Located printed; // null until the program prints to STDOUT
  private final NodeOutputs outputs;

  /**
   * What a node starts with.
   *
   * @param restart how many restarts the cluster has had; 0 at the node's first start
   */
  record Life(ThreadUse use, long seed, int restart) {
    RandomGenerator random(String of) {
      return RandomStreams.stream(seed, "node " + of + (restart == 0 ? "" : " " + restart));
    }
  }

  SimulatedNode(
      String id,
      EventLoop loop,
      Cluster.Listener listener,
      Life life,
      NodeLog logFile,
      NodeObserver observer,
      ProgramGuard guard,
      RecentLog recentLog,
      NodeOutputs outputs) {
    this.id = id;
    this.guard = guard;
    this.logFile = logFile;
    this.observer = observer;
    this.recentLog = recentLog;
    this.loop = loop;
    this.listener = listener;
    random = life.random(id);
    threads = new NodeThreads(life.use, this, guard, observer, life.random("threads of " + id));
    this.outputs = outputs;
    runtime = new NodeRuntime(new GuardedEnvironment(this, guard));
  }

  /** This node when it is started again after a crash. */
  SimulatedNode nextLife(Life next) {
    return new SimulatedNode(
        id, loop, listener, next, logFile, observer, guard, recentLog, outputs.ofNextLife());
  }

  /** Makes and starts the program. Returns whether it could be started. */
  boolean start(Supplier<NodeProgram> program, List<String> args) {

    TrialStart.StartCall start = new TrialStart.StartCall(program, args, guard);
    Optional<Finding> problem =
        guard
            .call(
                this,
                () -> "starting",
                () -> observer.starts(id, () -> start.run(runtime.node(), threads)))
            .map(it ->
                it.is(FindingKind.NOT_SIMULATED) ? it : it.withKind(FindingKind.NOT_STARTABLE))
            .or(() -> start.thrown().map(this::failedToStart));
    problem.ifPresent(listener::add);
    return problem.isEmpty();
  }

  private Finding failedToStart(RuntimeException thrown) {
    List<String> lines = new ArrayList<>(List.of("start threw " + thrown));
    ProgramFrames.lines(thrown.getStackTrace()).forEach(line -> lines.add(line.toString()));
    log(String.join("\n\tat ", lines));
    Located text = Located.of(id + " can't be started: ", ProgramFrames.describe(thrown));
    return new Finding(FindingKind.NOT_STARTABLE, Optional.of(id), text);
  }

  /**
   * Makes each timer that is set from here on late by this fraction of its delay, up to a second.
   */
  void setTimerPhase(double fraction) {
    timerPhase = fraction;
  }

  /** Returns the most that the phase has added to the delay of a timer, in nanoseconds. */
  long largestOffset() {
    return largestOffset;
  }

  void pause() {
    paused = true;
  }

  void resume() {
    paused = false;
    threads.resumed();
    waitingMessages = 0;
    while (!waiting.isEmpty() && !loop.isStopped()) {
      waiting.poll().run();
    }
  }

  void stop() {
    outputs.end();
    threads.stop();
    waiting.clear();
  }

  NodeThreads threads() {
    return threads;
  }

  NodeOutputs outputs() {
    return outputs;
  }

  RecentLog recentLog() {
    return recentLog;
  }

  @Override
  public boolean deliver(long messageId, Packet packet) {
    if (paused && waitingMessages == MAX_WAITING) {
      return false;
    }
    waitingMessages += paused ? 1 : 0;
    // As in a process, a node has names of its own, which differ from equal ones if compared by ==.
    boolean names = packet.type().equals("init") || packet.type().equals("topology");
    Message message = names ? packet.decoded() : packet.message();
    Runnable receive = () -> runtime.receive(message);
    runOrQueue(
        message,
        () -> observer.handles(id, packet, () -> threads.run(message, receive)),
        () -> "handling " + packet.text());
    return true;
  }

  @Override
  public String id() {
    return id;
  }

  /** A process on two processors has two such threads, and chooses between them like this. */
  @Override
  public String handlerOf(String sender) {
    return sender.hashCode() % 2 == 0 ? "handler-0" : "handler-1";
  }

  @Override
  public void blocked() {
    observer.blocked(id);
  }

  /** What a program prints is logged. A finding quotes the first line on STDOUT. */
  @Override
  public void printed(String line, boolean toStdout) {
    log(line);
    if (toStdout) {
      if (printed == null) {
        printed =
            Located.of(
                id + " printed ",
                line.isBlank()
                    ? "an empty line"
                    : Located.quoting("'" + RecentLog.quoted(line) + "'"),
                " to System.out. A node's STDOUT is only for messages, so the line went to the"
                    + " node's log. Use node.log(text) instead");
      }
      listener.add(id, FindingKind.PRINTS_TO_STDOUT, printed);
    }
  }

  @Override
  public void ranOutOfMemory() {
    listener.add(
        id,
        FindingKind.OUT_OF_MEMORY,
        "in a simulation, all nodes share one Java heap. " + HeapWatch.advice());
  }

  @Override
  public void send(Message message) {
    outputs.sends();
    if (!outputs.isSynced()) {
      observer.sendsUnsynced(id, loop.now(), message, outputs.unsynced());
    }
    listener.sent(id, Packet.of(message), loop.now());
  }

  @Override
  public Timer runLater(Duration delay, Runnable task) {
    if (outputs.isOver()) { // a finally block runs after the crash, but must have no effect
      throw ProgramGuard.crashed();
    }
    long nanos = delay.toNanos();
    long offset = Math.min((long) (timerPhase * nanos), MAX_OFFSET_NANOS);
    largestOffset = Math.max(largestOffset, offset);
    Timer timer = new NodeTimer(Math.min(nanos, Long.MAX_VALUE - offset) + offset, task);
    return observer.setsTimer(timer, task, nanos, offset);
  }

  @Override
  public long nanoTime() {
    return loop.now();
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public String stored() {
    String text = outputs.stored();
    observer.readsDisk(text.lines().toList());
    return text;
  }

  @Override
  public void store(String line) {
    outputs.store(line);
    observer.appends(line);
  }

  @Override
  public void sync() {
    outputs.sync();
    observer.syncs();
  }

  @Override
  public long lastRpc() {
    return outputs.earlier();
  }

  @Override
  public void log(String text) {
    if (!outputs.isOver()) {
      write(text);
      observer.logs(id, text);
    }
  }

  @Override
  public void report(LogEntry entry) {
    if (outputs.isOver()) {
      return; // its code failed because the node crashed
    }
    write(entry.text());
    if (entry instanceof LogEntry.Failure failure) {
      threw(LoggedException.of(id, failure), failure.thrown());
    } else {
      observer.reports(id, entry);
    }
  }

  @Override
  public void died(Throwable thrown, boolean isTask) {
    StringWriter trace = new StringWriter();
    thrown.printStackTrace(new PrintWriter(trace));
    write(
        "an exception ended a "
            + (isTask ? "periodic task" : "thread")
            + "\n"
            + trace.toString().strip());
    threw(LoggedException.ofThread(id, thrown, isTask), thrown);
  }

  private void threw(LoggedException logged, Throwable thrown) {
    LoggedException timed = logged.at(loop.now());
    recentLog.add(timed);
    observer.threw(timed, LoggedException.Thrown.of(thrown).reason());
  }

  private void write(String text) {
    logFile.add(id, loop.now(), text);
    recentLog.add(text);
  }

  /** Bypasses the recent log, so that findings quote the same entries at every log level. */
  @Override
  public void debug(LogEntry entry) {
    observer.debug(id, entry);
    if (logFile.wantsDebug()) {
      logFile.add(id, loop.now(), entry.text());
    }
  }

  private void fire(Runnable task) {
    long window = loop.now() / WINDOW_NANOS;
    timersInWindow = window == timerWindow ? timersInWindow + 1 : 1;
    timerWindow = window;
    if (timersInWindow > MAX_TIMERS) {
      listener.add(
          id,
          FindingKind.TIMER_STORM,
          id
              + " ran "
              + MAX_TIMERS
              + " timer tasks within 1 ms. A timer that reschedules itself needs a delay");
    } else {
      observer.fires(id, task, () -> threads.run(task, task));
    }
  }

  /**
   * Runs code of the program, as soon as the node is not paused and the thread for it is free.
   *
   * @param cause a message, or a timer's task
   * @param words what the code does, for messages
   */
  private void runOrQueue(Object cause, Runnable code, Supplier<String> words) {
    if (outputs.isOver()) {
      return;
    }
    if (paused) {
      waiting.add(() -> runOrQueue(cause, code, words));
    } else {
      threads.whenFree(cause, () -> call(code, words));
    }
  }

  private void call(Runnable code, Supplier<String> words) {
    firing = null;
    outputs.callBegins();
    guard
        .call(this, words, code)
        .ifPresent(problem -> {
          threads.stop();
          listener.add(problem);
        });
  }

  /** A timer. If its node is paused when it is due, it fires when the node resumes. */
  private final class NodeTimer implements Timer, Runnable {
    private final Runnable task;
    private final EventLoop.Event event;
    private final TimerGeneration generation; // null unless a timer's task has set it
    private TimerGeneration offspring; // null until its task sets a timer
    private boolean cancelled;

    NodeTimer(long nanos, Runnable task) {
      this.task = task;
      generation = firing == null ? null : firing.offspring();
      event = loop.after(nanos, this);
    }

    @Override
    public void run() {
      runOrQueue(
          task,
          this::fireUnlessCancelled,
          () -> task instanceof Alarm ? "running a thread" : "running a timer task");
    }

    @Override
    public void cancel() {
      cancelled = true;
      loop.cancel(event);
    }

    private void fireUnlessCancelled() {
      if (!cancelled) {
        firing = this;
        fire(task);
        // If sleeps multiply, so do threads, and the limit on those names their line.
        if (generation != null && generation.isMultiplying() && !Alarm.endsWait(task)) {
          String call = task instanceof Alarm ? "a schedule with a period" : "node.every";
          listener.add(id, FindingKind.TIMERS_MULTIPLY, id + MULTIPLY.formatted(call));
        }
      }
    }

    private TimerGeneration offspring() {
      if (offspring == null) {
        offspring = (generation == null ? new TimerGeneration() : generation).next();
      }
      return offspring;
    }
  }
}
