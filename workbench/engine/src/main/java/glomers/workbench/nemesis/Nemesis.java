package glomers.workbench.nemesis;

import glomers.workbench.loop.EventLoop;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.RandomStreams;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScheduledFault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Starts and stops faults of one kind in turn, as Maelstrom's nemesis does. The first start is
 * immediate. Each later stop or start follows after a delay that is uniform in [0, 2 × interval].
 * Unlike in Maelstrom, a fault that has affected nothing yet does not stop before the interval has
 * passed. Alternatively, the nemesis follows a schedule. Confined to the event-loop thread.
 */
public final class Nemesis {
  /** A short fault that has affected nothing yet is looked at again after this time. */
  private static final long RECHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** A node that is down shows no mistake, so it is started again after this share of the time. */
  private static final double SHARE_DOWN = 0.2;

  private final Fault.Kind fault;
  private final EventLoop loop;
  private final Network network;
  private final FaultRecorder recorder;
  private final Nodes nodes;
  private final long intervalNanos;
  private final long lastStartNanos;
  private final RandomGenerator random;
  private final List<String> names;
  private final List<InjectedFault> injectedFaults = new ArrayList<>();
  private final List<InjectedFault> current = new ArrayList<>();
  private final List<InjectedFault> endedByStop = new ArrayList<>();
  private boolean stopped;

  /** The nodes that it can pause, and let crash. */
  public interface Nodes {
    /** Pauses a node. */
    void pause(String node);

    /** Resumes a paused node. */
    void resume(String node);

    /**
     * Lets the nodes of a fault crash.
     *
     * @param whenCrashed called at that moment, which may be in a handler that runs later
     */
    void crash(InjectedFault fault, Runnable whenCrashed);

    /** Starts the nodes of a fault again, except those that another one keeps down. */
    void restart(InjectedFault fault);
  }

  public Nemesis(
      Fault.Kind fault,
      Scenario scenario,
      EventLoop loop,
      Network network,
      FaultRecorder recorder,
      Nodes nodes) {
    this.fault = fault;
    this.loop = loop;
    this.network = network;
    this.recorder = recorder;
    this.nodes = nodes;
    intervalNanos = scenario.nemesisIntervalNanos();
    // Clients that wait for a node that has crashed may end long after the time limit.
    lastStartNanos = scenario.hasCrashes() ? scenario.timeLimitNanos() : Long.MAX_VALUE;
    random = RandomStreams.stream(scenario.seed(), "nemesis " + fault);
    names = scenario.nodeIds();
  }

  /**
   * Schedules the first start, now. It precedes operations that are due at the same time. Only a
   * crash comes later: a node that has just been started has nothing to lose.
   */
  public void start() {
    loop.after(fault.crashes() ? Math.min(delay(), lastStartNanos) / 2 : 0, this::step);
  }

  private long delay() {
    return (long) (random.nextDouble() * 2 * intervalNanos);
  }

  /** Schedules the faults of this kind that a schedule contains. */
  public void play(List<ScheduledFault> schedule) {
    for (ScheduledFault scheduled : schedule) {
      if (scheduled.fault().kind() == fault) {
        // Both are scheduled now, so faults precede operations that are due at the same time.
        List<InjectedFault> begun = new ArrayList<>();
        loop.after(scheduled.fromNanos(), () -> begun.add(begin(scheduled.fault())));
        loop.after(scheduled.toNanos(), () -> begun.forEach(this::end));
      }
    }
  }

  /** Ends all faults in force. No fault starts after that. */
  public void stop() {
    stopped = true;
    endedByStop.addAll(current);
    List.copyOf(current).forEach(this::end);
  }

  public Fault.Kind fault() {
    return fault;
  }

  /** All faults that were injected, in order. */
  public List<InjectedFault> injectedFaults() {
    return Collections.unmodifiableList(injectedFaults);
  }

  /** The faults so far, as a schedule that repeats them. */
  public List<ScheduledFault> schedule() {
    return injectedFaults.stream().map(this::scheduled).toList();
  }

  /** The number of messages, or paused nodes, that the faults affected. */
  public long affected() {
    return injectedFaults.stream().mapToLong(InjectedFault::affected).sum();
  }

  /** Short descriptions of the faults in force. */
  public List<String> current() {
    return current.stream().map(injected -> fault + " (" + injected.detail() + ")").toList();
  }

  private void step() {
    if (stopped || (current.isEmpty() && recorder.now() > lastStartNanos)) {
      return;
    }
    if (current.isEmpty()) {
      begin(fault.draw(names, random));
    } else {
      InjectedFault injected = current.get(0);
      long left = injected.begin() + intervalNanos - recorder.now();
      if (injected.affected() == 0 && left > 0) {
        loop.after(Math.min(left, RECHECK_NANOS), this::step);
        return;
      }
      end(injected);
    }
    boolean isDown = fault.crashes() && !current.isEmpty();
    loop.after((long) (delay() * (isDown ? SHARE_DOWN : 1)), this::step);
  }

  private InjectedFault begin(Fault chosen) {
    InjectedFault begun =
        new InjectedFault(chosen, injectedFaults.size() + 1, recorder.now(), chosen.effect());
    injectedFaults.add(begun);
    current.add(begun);
    network.add(begun);
    chosen.nodes().forEach(node -> begun.affect());
    chosen.paused().forEach(nodes::pause);
    if (fault.crashes()) {
      nodes.crash(begun, () -> crashed(begun));
    } else {
      recorder.nemesis("start-" + fault, chosen.detail());
    }
    return begun;
  }

  private void crashed(InjectedFault injected) {
    injected.begin(recorder.now());
    recorder.nemesis("start-" + fault, injected.detail());
  }

  private void end(InjectedFault injected) {
    if (current.remove(injected)) {
      network.remove(injected);
      if (fault.crashes()) {
        nodes.restart(injected);
      }
      injected.end(recorder.now());
      injected.fault().paused().stream().filter(node -> !paused(node)).forEach(nodes::resume);
      recorder.nemesis("stop-" + fault, injected.detail());
    }
  }

  private boolean paused(String node) {
    return current.stream().anyMatch(injected -> injected.fault().paused().contains(node));
  }

  /**
   * A fault that was ended by {@link #stop} gets an end one nanosecond later. In a schedule, faults
   * precede operations at the same time, so it would otherwise end before the last operation.
   */
  private ScheduledFault scheduled(InjectedFault injected) {
    long end = injected.end().orElse(recorder.now()) + (endedByStop.contains(injected) ? 1 : 0);
    return new ScheduledFault(injected.from(), end, injected.fault());
  }
}
