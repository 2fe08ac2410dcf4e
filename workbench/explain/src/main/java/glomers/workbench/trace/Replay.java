package glomers.workbench.trace;

import glomers.common.node.Environment;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.Probe;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.trace.Event.Kind;
import glomers.workbench.trace.FlowProbes.ProbePoint;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * One run of a probed program. Divides the run into events, and notifies an observer of each event
 * and of the program's calls to its environment. Single-use.
 */
final class Replay implements NodeLog {
  private static final ThreadLocal<Replay> CURRENT = new ThreadLocal<>();

  /** The overhead of one event, measured in probes. It counts towards the work limit. */
  private static final int WORK_PER_EVENT = 20;

  private final ProbedProgram program;
  private final ReplayObserver observer;
  private final long maxWork;
  private final EventLoop loop = EventLoop.virtual();
  private final Set<String> started = new LinkedHashSet<>();
  private final Set<String> halted = new LinkedHashSet<>(); // crashed or blocked
  private String startingNode = "";
  private long work;
  private int events;
  private int timers;
  private long timerOffset; // of the latest timer, in nanoseconds

  /**
   * Creates a replay that reports to {@code observer}.
   *
   * @param maxWork the maximum number of probes to execute, since an altered program may never end
   */
  Replay(ProbedProgram program, ReplayObserver observer, long maxWork) {
    this.program = program;
    this.observer = observer;
    this.maxWork = maxWork;
  }

  /** The timer handle given to the program. It reports a cancellation to the observer. */
  record NumberedTimer(int number, Environment.Timer timer, ReplayObserver observer)
      implements Environment.Timer {
    @Override
    public void cancel() {
      observer.onCancel(number);
      timer.cancel();
    }
  }

  Outcome run(Scenario scenario, Journal journal) {
    return Simulation.run(scenario, Starter::new, program.args(), call -> {}, journal, this, loop);
  }

  /** Makes the run end once this many events have been scheduled. */
  void stopAfter(long events) {
    loop.stopAfter(events);
  }

  long work() {
    return work;
  }

  /** Returns the replay that is running an event on the current thread, if any. */
  static Optional<Replay> current() {
    return Optional.ofNullable(CURRENT.get());
  }

  ReplayObserver observer() {
    return observer;
  }

  /** Counts an execution of the probe with this id, and looks it up. Aborts after too many. */
  ProbePoint countProbe(int point) {
    if (++work > maxWork) {
      loop.stop();
      throw ProgramGuard.crashed();
    }
    return point(point);
  }

  /** Returns the probe point with the given id, without counting it towards the work limit. */
  ProbePoint point(int id) {
    return program.points().get(id);
  }

  @Override
  public Environment starts(String node, Environment environment) {
    startingNode = node;
    halted.remove(node);
    return new ObservedEnvironment(node, environment);
  }

  @Override
  public void handles(String node, Packet packet, Runnable code) {
    Kind kind = packet.isReply() ? Kind.REPLY : Kind.MESSAGE;
    runEvent(
        new Event(events++, node, loop.now(), kind, Optional.of(packet), packet.src(), 0), code);
  }

  @Override
  public void setsTimer(Runnable task, long offsetNanos) {
    timerOffset = offsetNanos;
  }

  @Override
  public void crashed(String node, long now) {
    halted.add(node);
    observer.onEventStart(event(node, Kind.CRASH, "", 0));
  }

  @Override
  public void blocked(String node) {
    halted.add(node);
    observer.onAction(new Action.Block());
    stopObserving(); // a real thread would not go on to its catch and finally blocks
  }

  @Override
  public void restarted(String node, long now) {}

  @Override
  public void add(String node, long now, String text) {
    List<String> lines = text.lines().toList();
    List<LoggedException> thrown = LoggedException.in(lines, node, OptionalLong.empty());
    for (LoggedException logged : thrown) {
      SourceLocation location =
          logged.place().filter(SourceLocation::isKnown).orElse(SourceLocation.NONE);
      observer.onAction(new Action.Throw(logged.exception(), location, false));
    }
    if (thrown.isEmpty()) {
      lines.forEach(line -> observer.onAction(new Action.Log(line)));
    }
  }

  private Event event(String node, Kind kind, String peer, long cause) {
    return new Event(events++, node, loop.now(), kind, Optional.empty(), peer, cause);
  }

  void runEvent(Event event, Runnable code) {
    work += WORK_PER_EVENT;
    CURRENT.set(this);
    Probe.setObserver(observer);
    observer.onEventStart(event);
    try {
      code.run();
    } catch (RuntimeException | Error e) {
      // The node's runtime has not logged this exception, so report it here.
      if (!halted.contains(event.node()) && !(e instanceof ProgramGuard.HaltedError)) {
        Throwable reported =
            ProgramFrames.locationOf(e).isKnown() || e.getCause() == null ? e : e.getCause();
        observer.onAction(
            new Action.Throw(
                reported.getClass().getSimpleName(), ProgramFrames.locationOf(reported), false));
      }
      throw e;
    } finally {
      observer.onEventEnd();
      stopObserving();
    }
  }

  private static void stopObserving() {
    Probe.setObserver(null);
    CURRENT.remove();
  }

  /** Constructs the program inside the node's start event, so its constructor is observed too. */
  private final class Starter implements NodeProgram {
    @Override
    public String name() {
      return "replay";
    }

    @Override
    public void start(Node node, List<String> args) {
      runEvent(
          event(startingNode, started.add(startingNode) ? Kind.START : Kind.RESTART, "", 0),
          () -> {
            NodeProgram instance = program.nodes().get();
            observer.onProgramCreated(instance);
            instance.start(node, args);
          });
    }
  }

  private final class ObservedEnvironment implements Environment {
    private final String node;
    private final Environment delegate;
    private final LibraryDecisions decisions = new LibraryDecisions();
    // Passes the latest RPC's request to its timeout task. The timeout is scheduled before the
    // request is sent, so send() fills in this array afterwards.
    private Message[] lastRequest = {null};

    ObservedEnvironment(String node, Environment delegate) {
      this.node = node;
      this.delegate = delegate;
    }

    @Override
    public void send(Message message) {
      if (message.msgId().isPresent()) {
        lastRequest[0] = lastRequest[0] == null ? message : lastRequest[0];
      }
      delegate.send(message);
    }

    @Override
    public Timer runLater(Duration delay, Runnable task) {
      if (NodeLog.isTimeout(task)) {
        Message[] request = {null};
        lastRequest = request;
        return delegate.runLater(delay, () -> runEvent(timeout(request[0]), task));
      }
      int timer = ++timers;
      Runnable fires = () -> runEvent(event(node, Kind.TIMER, "", timer), task);
      Timer set = delegate.runLater(delay, fires); // throws if the node has crashed
      observer.onAction(new Action.SetTimer(timer, delay.toNanos(), timerOffset));
      return new NumberedTimer(timer, set, observer);
    }

    /**
     * Creates the event for an RPC that timed out.
     *
     * @param request the RPC's request; null if it could not be sent
     */
    private Event timeout(Message request) {
      return request == null
          ? event(node, Kind.TIMEOUT, "", 0)
          : event(node, Kind.TIMEOUT, request.dest(), request.msgId().orElseThrow());
    }

    @Override
    public String stored() {
      String stored = delegate.stored();
      observer.onAction(new Action.ReadDisk(stored.lines().toList()));
      return stored;
    }

    @Override
    public void store(String line) {
      observer.onAction(new Action.Append(line));
      delegate.store(line);
    }

    @Override
    public void sync() {
      delegate.sync();
      observer.onAction(new Action.Sync());
    }

    @Override
    public long nanoTime() {
      return delegate.nanoTime();
    }

    @Override
    public RandomGenerator random() {
      return delegate.random();
    }

    @Override
    public long lastRpc() {
      return delegate.lastRpc();
    }

    @Override
    public void log(String text) {
      delegate.log(text);
    }

    @Override
    public void debug(Supplier<String> text) {
      if (observer.wantsDecisions()) {
        decisions.read(text.get()).map(Action.Decision::new).ifPresent(observer::onAction);
      }
    }
  }
}
