package glomers.workbench.learn.steps;

import glomers.workbench.learn.steps.RealRun.Trait;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.shrink.WorkBudget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * A hand-written scenario that random generation rarely or never produces. Immutable.
 *
 * @param description what is unusual about the scenario, worded to follow "a run with"
 */
record EdgeCase(String description, Scenario scenario) {
  /** About ten times what the most expensive of our solutions needs. */
  private static final long MAX_BYTES = 5_000_000;

  private static final Pattern FAULT = Pattern.compile("(\\w+) (\\d+)");

  /**
   * Parses a row of the table in {@link Edges}. The columns are: name, node count, broadcast
   * recipients (used in rotation), broadcast interval, values, faults and description. Times are in
   * milliseconds. Challenge 3a always uses one node. Instead of faults, a row may have a delay such
   * as {@code topology 1000}.
   */
  static EdgeCase of(String row, Challenge challenge) {
    String[] cells = row.split(" *\\| *", -1);
    int nodes = challenge == Challenge.C3A ? 1 : Integer.parseInt(cells[1]);
    String[] recipients =
        cells[2].equals("all")
            ? NodeNames.numbered(nodes).toArray(String[]::new)
            : cells[2].split(" ", -1);
    long[] numbers = Stream.of(cells[4].split(" |\\.\\.")).mapToLong(Long::parseLong).toArray();
    long[] values =
        cells[4].contains("..")
            ? LongStream.rangeClosed(numbers[0], numbers[1]).toArray()
            : numbers;
    List<ScheduledOperation> operations = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      long at = Scenario.millis(i * Long.parseLong(cells[3]));
      operations.add(
          ScheduledOperation.broadcast(at, recipients[i % recipients.length], values[i]));
    }
    List<ScheduledFault> faults =
        FAULT
            .matcher(cells[5])
            .results()
            .filter(match -> !match.group(1).equals("topology"))
            .map(match ->
                fault(match.group(1), Scenario.millis(Long.parseLong(match.group(2))), nodes))
            .toList();
    long delay = cells[5].startsWith("topology ") ? Long.parseLong(cells[5].split(" ", -1)[1]) : 0;
    return new EdgeCase(
        cells[6],
        Scenarios.written(nodes, operations, faults).topologyDelay(Scenario.millis(delay)).build());
  }

  /** Simulates the scenario. Returns empty if the run is too large, or the nodes are processes. */
  Optional<Outcome> simulate(Subject subject, long maxEvents) throws InterruptedException {
    if (subject.inProcess().isEmpty()) {
      return Optional.empty();
    }
    try {
      EventLoop loop = subject.loop();
      WorkBudget budget = new WorkBudget(loop, maxEvents, MAX_BYTES);
      return Optional.of(subject.run(scenario, budget, loop)).filter(any -> !budget.isExceeded());
    } catch (OutOfMemoryError e) {
      return Optional.empty();
    }
  }

  /** Returns a copy in which all nodes crash two seconds after the original scenario ends. */
  EdgeCase withBlackout() {
    int nodes = scenario.nodeCount();
    List<ScheduledFault> faults = new ArrayList<>(scenario.schedule().scheduledFaults());
    faults.add(fault("blackout", scenario.timeLimitNanos() + Scenario.seconds(2), nodes));
    return new EdgeCase(
        description + ", followed by a crash of all nodes",
        Scenarios.written(nodes, scenario.schedule().invocations(), faults).build());
  }

  /**
   * Creates the fault for a table entry such as {@code partition 2000}. Network faults start at 0.
   *
   * @param name the kind of fault, or the name of a node to crash
   * @param time when the network fault ends or the crash happens, in nanoseconds
   */
  private static ScheduledFault fault(String name, long time, int nodeCount) {
    List<String> nodes = NodeNames.numbered(nodeCount);
    long restart = time + Scenario.millis(100);
    return switch (name) {
      case "partition" -> new ScheduledFault(0, time, Scenarios.cutOff(nodeCount / 2, nodeCount));
      case "parity" ->
          new ScheduledFault(0, time, Scenarios.split(nodeCount, node -> node % 2 == 0));
      case "reorder" -> new ScheduledFault(0, time, Fault.sampled(FaultKind.REORDER, 100, 0));
      case "blackout" ->
          new ScheduledFault(time, restart, Fault.stop(CrashKind.BLACKOUT, nodes, 0));
      default -> new ScheduledFault(time, restart, Fault.stop(CrashKind.CRASH, List.of(name), 0));
    };
  }

  /**
   * Returns a check for this edge case, to supplement a step's main check. If the nodes are
   * processes, the edge case is skipped when it is longer than every run of the main check.
   */
  Check asCheckAfter(Check stepCheck) {
    boolean addsNoTime =
        stepCheck.real().stream()
            .anyMatch(run -> run.scenario().timeLimitNanos() >= scenario.timeLimitNanos());
    boolean isAlone = stepCheck.real().stream().allMatch(run -> run.has(Trait.ALONE));
    RealRun real = isAlone ? RealRun.of(this).with(Trait.ALONE) : RealRun.of(this);
    return new Required(
        this, addsNoTime && scenario.topologyDelayNanos() == 0 ? List.of(real) : List.of());
  }

  private record Required(EdgeCase edge, List<RealRun> real) implements Check {
    @Override
    public StepResult run(
        Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
        throws IOException, InterruptedException {
      StepResult result =
          new ScenarioCheck(1, seed -> edge.scenario, real).run(subject, judge, files, share);
      return result instanceof StepResult.Failed failed
          ? new StepResult.Failed(failed.failure().foundIn(edge.description))
          : result;
    }
  }
}
