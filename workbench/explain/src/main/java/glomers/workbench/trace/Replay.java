package glomers.workbench.trace;

import glomers.common.node.Environment.Timeout;
import glomers.common.node.Environment.Timer;
import glomers.common.node.LogEntry;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.NodeObserver;
import glomers.workbench.concurrent.Alarm;
import glomers.workbench.concurrent.SimulatedThread;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.CarrierLocal;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.Observer;
import glomers.workbench.instrumentation.Probe;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.program.Condition;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.trace.Event.Kind;
import glomers.workbench.trace.FlowProbes.ProbePoint;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One run of a probed program. Divides the run into events, and notifies an observer of each event
 * and of the program's calls to its environment. Single-use.
 */
final class Replay implements NodeObserver {
  private static final CarrierLocal<Replay> CURRENT = new CarrierLocal<>(null);

  /** The overhead of one event, measured in probes. It counts towards the work limit. */
  private static final int WORK_PER_EVENT = 20;

  /** How many calls of one class may be on the stack, and after how many calls they are counted. */
  private static final int MAX_DEPTH = 1_000;

  private static final int DEPTH_INTERVAL = 250;

  private final ProbedProgram program;
  private final ReplayObserver observer;
  private final long maxWork;
  private final EventLoop loop = EventLoop.virtual();
  private final Set<String> started = new LinkedHashSet<>();
  private final Set<String> halted = new LinkedHashSet<>(); // crashed or blocked
  private final Map<String, LibraryDecisions> decisions = new LinkedHashMap<>(); // by node
  private final Map<Runnable, Integer> timerNumbers = new WeakHashMap<>(); // by task

  private long work;
  boolean limitsDepth = true;
  boolean hasLimitedDepth;
  private long calls;
  private int events;
  private int timers;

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
  record NumberedTimer(int number, Timer timer, ReplayObserver observer) implements Timer {
    @Override
    public void cancel() {
      observer.onCancel(number);
      timer.cancel();
    }
  }

  Outcome run(Scenario scenario, Journal journal) {
    Supplier<NodeProgram> nodes = program.nodes().threadUse().declaredFor(Starter::new);
    return Simulation.observe(scenario, nodes, program.args(), journal, this, loop);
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
    count();
    return point(point);
  }

  /** Returns the probe point with the given id, without counting it towards the work limit. */
  ProbePoint point(int id) {
    return program.points().get(id);
  }

  /** Like {@link #countProbe}, for a condition. */
  Condition countCondition(int id) {
    count();
    return condition(id);
  }

  Condition condition(int id) {
    return program.conditions().get(id);
  }

  /**
   * Ends a recursion before the stack is full, because a real overflow could hit the observer in
   * the middle of its work.
   */
  void limitDepth(Class<?> owner) {
    Predicate<StackWalker.StackFrame> isOfOwner = it -> it.getClassName().equals(owner.getName());
    if (limitsDepth
        && ++calls % DEPTH_INTERVAL == 0
        && StackWalker.getInstance().walk(it -> it.filter(isOfOwner).count()) > MAX_DEPTH) {
      hasLimitedDepth = true;
      Error overflow = new StackOverflowError();
      // The method that was about to begin has no line yet, so the error belongs to its caller.
      overflow.setStackTrace(
          Arrays.stream(overflow.getStackTrace())
              .dropWhile(it -> !it.getClassName().equals(owner.getName()))
              .skip(1)
              .toArray(StackTraceElement[]::new));
      throw overflow;
    }
  }

  private void count() {
    if (++work > maxWork) {
      loop.stop();
      throw ProgramGuard.crashed();
    }
  }

  @Override
  public void starts(String node, Runnable code) {
    halted.remove(node);
    decisions.put(node, new LibraryDecisions());
    runEvent(event(node, started.add(node) ? Kind.START : Kind.RESTART, "", 0), code);
  }

  @Override
  public void handles(String node, Packet packet, Runnable code) {
    Kind kind = packet.isReply() ? Kind.REPLY : Kind.MESSAGE;
    runEvent(
        new Event(events++, node, loop.now(), kind, Optional.of(packet), packet.src(), 0), code);
  }

  @Override
  public Timer setsTimer(Timer timer, Runnable task, long delayNanos, long offsetNanos) {
    if (task instanceof Timeout) {
      return timer;
    }
    timerNumbers.put(task, ++timers);
    Action.SetTimer set = new Action.SetTimer(timers, delayNanos, offsetNanos, Alarm.kindOf(task));
    observer.onAction(set);
    return set.isOfWait() ? timer : new NumberedTimer(timers, timer, observer);
  }

  @Override
  public void starts(SimulatedThread thread) {
    observer.starts(thread);
  }

  @Override
  public void runs(SimulatedThread thread, Runnable turn) {
    observer.runs(thread, turn);
  }

  @Override
  public void queues() {
    observer.queues();
  }

  @Override
  public void fires(String node, Runnable task, Runnable code) {
    runEvent(
        task instanceof Timeout rpc
            ? event(node, Kind.TIMEOUT, rpc.dest(), rpc.msgId())
            : event(node, Kind.TIMER, "", timerNumbers.remove(task)),
        code);
  }

  @Override
  public void readsDisk(List<String> records) {
    observer.onAction(new Action.ReadDisk(records));
  }

  @Override
  public void appends(String record) {
    observer.onAction(new Action.Append(record));
  }

  @Override
  public void syncs() {
    observer.onAction(new Action.Sync());
  }

  @Override
  public void crashed(String node) {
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
  public void logs(String node, String text) {
    text.lines().forEach(line -> observer.onAction(new Action.Log(line)));
  }

  @Override
  public void debug(String node, LogEntry entry) {
    if (observer.wantsDecisions()) {
      decisions.get(node).read(entry).map(Action.Decision::new).ifPresent(observer::onAction);
    }
  }

  @Override
  public void threw(LoggedException thrown, String reason) {
    SourceLocation location =
        thrown.place().filter(SourceLocation::isKnown).orElse(SourceLocation.NONE);
    observer.onAction(new Action.Throw(thrown.exception(), location, false));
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
      if (!halted.contains(event.node())) {
        reportUncaught(e);
      }
      throw e;
    } finally {
      observer.onEventEnd();
      stopObserving();
    }
  }

  /** Reports an exception that the node's runtime has not logged. */
  private void reportUncaught(Throwable e) {
    if (!(e instanceof ProgramGuard.HaltedError)) {
      Throwable reported =
          ProgramFrames.locationOf(e).isKnown() || e.getCause() == null ? e : e.getCause();
      observer.onAction(
          new Action.Throw(
              reported.getClass().getSimpleName(), ProgramFrames.locationOf(reported), false));
    }
  }

  private static void stopObserving() {
    Probe.setObserver(Observer.NONE);
    CURRENT.set(null);
  }

  /** Constructs and starts the program, and reports an exception that either step throws. */
  private final class Starter implements NodeProgram {
    @Override
    public String name() {
      return "replay";
    }

    @Override
    public void start(Node node, List<String> args) {
      try {
        NodeProgram instance = program.nodes().get();
        observer.onProgramCreated(instance);
        instance.start(node, args);
      } catch (RuntimeException e) {
        reportUncaught(e);
        throw e;
      }
    }
  }
}
