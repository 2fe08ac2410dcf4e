package glomers.workbench.learn.steps;

import glomers.workbench.history.Operation;
import glomers.workbench.learn.steps.MessageMoments.Moment;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.RandomStreams;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * Crashes a node at random moments of {@linkplain SparseRuns sparse runs}. Each run is first
 * observed without the crash, and the moments are drawn from its messages, so they fit the
 * program's timers. A process does not repeat its timing, so it gets no such run. Immutable.
 *
 * @param kind whether only one node crashes, or all nodes do
 * @param hitsReceiver whether a message's receiver restarts just before the message is sent;
 *     otherwise its sender crashes
 */
record RandomCrashes(CrashKind kind, boolean hitsReceiver) implements Check {
  private static final int OBSERVED_RUNS = 48;

  /** This many of the observed runs are {@linkplain CrashScenarios#busy busy} instead of sparse. */
  private static final int BUSY_RUNS = 8;

  private static final int CRASHES_PER_RUN = 5;

  /** Longer than a round trip, so that no reply from before the crash arrives. */
  private static final long DOWN_NANOS = Scenario.millis(400);

  /** Shorter than the latency, so that the node is back before the reply to its request is sent. */
  private static final long BRIEFLY_DOWN_NANOS = Scenario.millis(20);

  /** Time enough for the other nodes to stop resending a value, or for a node to recover. */
  private static final long SETTLE_NANOS = Scenario.seconds(3);

  /** Returns a check whose nodes crash while they send a message, or afterwards. */
  static Check atSends(CrashKind kind) {
    return new RandomCrashes(kind, false);
  }

  /**
   * Returns a check whose nodes restart just in time to get a reply meant for their earlier life.
   */
  static Check beforeReplies() {
    return new RandomCrashes(CrashKind.CRASH, true);
  }

  /**
   * A crash to add to an observed run.
   *
   * @param moment the last moment that stays as observed
   * @param output the {@code at-output} of the fault
   */
  private record Crash(Moment moment, long delay, int output, long downNanos) {}

  @Override
  public int seeds() {
    return OBSERVED_RUNS;
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    StepResult all = new StepResult.Passed();
    int omitted = 0;
    for (long seed = 0; seed < OBSERVED_RUNS && all instanceof StepResult.Passed; seed++) {
      long busy = seed - (OBSERVED_RUNS - BUSY_RUNS);
      if (subject.inProcess().isEmpty() || (share.isSpent() && seed != 0 && busy != 0)) {
        omitted++;
        continue;
      }
      List<Scenario> replays = replays(subject, seed, busy);
      ScenarioCheck check =
          new ScenarioCheck(replays.size(), index -> replays.get((int) index), List.of());
      all =
          replays.isEmpty()
              ? all
              : all.then(() -> check.run(subject, judge.ofFewRequests(), files, share));
    }
    return all instanceof StepResult.Passed passed ? passed.withOmittedSeeds(omitted) : all;
  }

  /** Observes a run, and returns its replays with a crash; or the run itself if it hangs. */
  private List<Scenario> replays(Subject subject, long seed, long busy) {
    RandomGenerator random = RandomStreams.stream(seed, toString());
    MessageMoments moments = new MessageMoments();
    Outcome observed =
        Simulation.observe(
            busy < 0
                ? SparseRuns.BEFORE_CRASH.draw(random.nextInt(1 << 20))
                : CrashScenarios.busy(busy),
            subject.inProcess().orElseThrow(),
            subject.program().args(),
            moments,
            moments,
            EventLoop.virtual());
    return observed.isHandlerTimeout()
        ? List.of(observed.scenario())
        : crashes(moments, busy < 0, random).stream()
            .map(crash -> replay(observed, crash, random))
            .toList();
  }

  /** Chooses the crashes. A message that overtook a sync is a suspect, so each gets its own. */
  private List<Crash> crashes(MessageMoments moments, boolean draws, RandomGenerator random) {
    Set<Crash> crashes = new LinkedHashSet<>();
    List<Moment> candidates = hitsReceiver ? moments.receivers() : moments.sends();
    for (int i = 0; draws && i < CRASHES_PER_RUN && !candidates.isEmpty(); i++) {
      Moment moment = candidates.get(random.nextInt(candidates.size()));
      int output = random.nextInt(moments.countSends(moment) + 2); // its messages, and a sync
      crashes.add(
          hitsReceiver
              ? new Crash(moment.earlier(2 * BRIEFLY_DOWN_NANOS), 0, 0, BRIEFLY_DOWN_NANOS)
              : new Crash(moment, output == 0 ? 1 : 0, output, DOWN_NANOS));
    }
    for (Moment moment : hitsReceiver ? List.<Moment>of() : moments.unsyncedSends()) {
      crashes.add(new Crash(moment, 1, 0, DOWN_NANOS));
      crashes.add(new Crash(moment, SETTLE_NANOS, 0, DOWN_NANOS));
    }
    return List.copyOf(crashes);
  }

  /**
   * Returns a scenario that replays a run up to the crash. Later requests and faults are dropped,
   * because they might hide the loss of a value.
   */
  private Scenario replay(Outcome observed, Crash crash, RandomGenerator random) {
    long last = crash.moment.nanos();
    List<ScheduledOperation> operations = new ArrayList<>(observed.schedule().invocations());
    operations.removeIf(operation -> operation.atNanos() > last);
    List<ScheduledFault> faults = new ArrayList<>();
    for (ScheduledFault fault : observed.schedule().scheduledFaults()) {
      if (fault.fromNanos() <= last) {
        long end = Math.min(fault.toNanos(), last + 1);
        faults.add(new ScheduledFault(fault.fromNanos(), end, fault.fault()));
      }
    }
    String node = crash.moment.node();
    List<String> nodes =
        new ArrayList<>(kind == CrashKind.BLACKOUT ? observed.scenario().nodeIds() : List.of(node));
    Collections.swap(nodes, 0, nodes.indexOf(node)); // a crash waits for its first node's output
    long restart = last + crash.delay + crash.downNanos;
    faults.add(
        new ScheduledFault(last + crash.delay, restart, Fault.stop(kind, nodes, crash.output)));
    // A run needs a successful broadcast. Otherwise, a new value may cause a loss, or hide one.
    boolean hasSucceeded =
        observed.history().stream()
            .anyMatch(it -> it.isBroadcast() && it.type() == Operation.Type.OK && it.time() < last);
    if (!hasSucceeded || random.nextBoolean()) {
      long at = restart + (hasSucceeded ? 1 : SETTLE_NANOS);
      operations.add(ScheduledOperation.broadcast(at, node, 100L + operations.size()));
    }
    Schedule schedule = Schedule.of(operations, faults);
    return ScenarioBuilder.of(observed.scenario())
        .timeLimit(schedule.endNanos())
        .schedule(schedule)
        .build();
  }
}
