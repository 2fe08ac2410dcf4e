package glomers.workbench.learn.steps;

import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Checks whether a program loses values by sending a message before syncing its disk. The check
 * picks a few such messages, and replays their run with a crash after each one. Only the replays
 * are judged, because sending early can be harmless. Immutable.
 *
 * @param kind whether only the sender crashes, or all nodes do
 */
record TargetedCrashes(CrashKind kind) implements Check {
  private static final int SEARCHED_RUNS = 8;

  /** The maximum number of messages of each {@link Kind} to target in one run. */
  private static final int MAX_MOMENTS = 2;

  /**
   * The delays to try between a message and the crash. The longer delay gives the other nodes time
   * to stop resending the message's values.
   */
  private static final List<Long> CRASH_DELAYS_NANOS = List.of(1L, Scenario.seconds(3));

  private static final Pattern NUMBER = Pattern.compile("\\d+");

  private static final long DOWN_NANOS = Scenario.millis(100);

  /**
   * A moment at which a node sent a message while it had unsynced records.
   *
   * @param nanos the time since the clients' operations began
   */
  private record Moment(String node, long nanos) {}

  /**
   * A kind of message. Only the first few messages of each kind are targeted with a crash.
   *
   * @param mentionsRecord whether a number in the message also appears in an unsynced disk record
   */
  private record Kind(Class<?> type, boolean mentionsRecord) {}

  @Override
  public List<RealRun> real() {
    return List.of(); // We can't see when a process syncs, so there are no real-time runs.
  }

  @Override
  public StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files)
      throws IOException, InterruptedException {
    List<Scenario> scenarios = new ArrayList<>();
    for (long seed = 0; seed < SEARCHED_RUNS && subject.inProcess().isPresent(); seed++) {
      MomentCollector collector = new MomentCollector();
      Outcome outcome =
          Simulation.run(
              CrashScenarios.busy(seed),
              subject.inProcess().orElseThrow(),
              subject.program().args(),
              operation -> {},
              collector,
              collector,
              EventLoop.virtual());
      if (outcome.isHandlerTimeout()) { // The program hangs, so more runs would only waste time.
        scenarios.add(outcome.scenario());
        break;
      }
      for (Moment moment : collector.moments()) {
        CRASH_DELAYS_NANOS.forEach(delay -> scenarios.add(withCrashAfter(outcome, moment, delay)));
      }
    }
    return new ScenarioCheck(scenarios.size(), index -> scenarios.get((int) index), List.of())
        .run(subject, judge, files, outcome -> {}, /* maxMessages= */ Long.MAX_VALUE);
  }

  /**
   * Returns a scenario that replays the run up to {@code moment}, and injects a crash {@code delay}
   * nanoseconds later. Subsequent requests and faults are dropped, because they might hide the loss
   * of a value.
   */
  private Scenario withCrashAfter(Outcome outcome, Moment moment, long delay) {
    List<ScheduledOperation> operations =
        outcome.schedule().invocations().stream()
            .filter(operation -> operation.atNanos() <= moment.nanos)
            .toList();
    List<ScheduledFault> faults = new ArrayList<>();
    for (ScheduledFault fault : outcome.schedule().scheduledFaults()) {
      if (fault.fromNanos() <= moment.nanos) {
        long end = Math.min(fault.toNanos(), moment.nanos + 1);
        faults.add(new ScheduledFault(fault.fromNanos(), end, fault.fault()));
      }
    }
    List<String> nodes =
        kind == CrashKind.BLACKOUT ? outcome.scenario().nodeIds() : List.of(moment.node);
    long at = moment.nanos + delay;
    faults.add(new ScheduledFault(at, at + DOWN_NANOS, Fault.stop(kind, nodes, 0)));
    // Add a broadcast after the restart, because a run with no successful broadcast is invalid.
    List<ScheduledOperation> all = new ArrayList<>(operations);
    all.add(ScheduledOperation.broadcast(at + 2 * DOWN_NANOS, moment.node, operations.size()));
    return ScenarioBuilder.of(outcome.scenario())
        .timeLimit(at + 2 * DOWN_NANOS)
        .schedule(Schedule.of(all, faults))
        .build();
  }

  /**
   * Collects the first few moments in a run at which a node sends a message before syncing.
   * Confined to the event-loop thread during the run.
   */
  private static final class MomentCollector implements Journal, NodeLog {
    private final Map<Kind, List<Moment>> byKind = new LinkedHashMap<>();
    private long began = Long.MAX_VALUE;

    @Override
    public void begin(long now) {
      began = now;
    }

    @Override
    public void sendsUnsynced(String node, long now, Message message, List<String> records) {
      Set<String> numbers = numbers(MessageCodec.text(message.body()));
      Kind kind =
          new Kind(
              message.body().getClass(),
              !Collections.disjoint(numbers, numbers(String.join(" ", records))));
      List<Moment> moments = byKind.computeIfAbsent(kind, any -> new ArrayList<>());
      if (now >= began && moments.size() < MAX_MOMENTS) {
        moments.add(new Moment(node, now - began));
      }
    }

    @Override
    public void add(Journal.Entry entry) {}

    @Override
    public void add(String node, long now, String text) {}

    private static Set<String> numbers(String text) {
      return NUMBER.matcher(text).results().map(MatchResult::group).collect(Collectors.toSet());
    }

    List<Moment> moments() {
      return byKind.values().stream().flatMap(List::stream).distinct().toList();
    }
  }
}
