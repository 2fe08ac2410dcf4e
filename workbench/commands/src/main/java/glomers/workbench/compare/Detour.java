package glomers.workbench.compare;

import glomers.workbench.compare.ComparisonRuns.Entry;
import glomers.workbench.console.Output;
import glomers.workbench.console.StopSignal;
import glomers.workbench.console.UserException;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.util.List;

/**
 * The smallest run in which our programs all differ: one value, and a cut link that flooding gets
 * around. The page of a comparison draws it, but it counts for no verdict.
 */
final class Detour {
  /** The same as {@code docs/experiments/detour.json}, which readers may edit. */
  static final Scenario SCENARIO = scenario();

  private Detour() {}

  /** Simulates each program, in the order of the page's columns. */
  static List<ComparedRun> run(Lineup lineup, Output output, StopSignal stop)
      throws UserException, InterruptedException {
    List<Entry> entries =
        lineup.columns().stream().map(it -> new Entry("detour", it, SCENARIO, "", false)).toList();
    return new ComparisonRuns(entries, false).run(output, stop);
  }

  private static Scenario scenario() {
    List<ScheduledOperation> operations =
        List.of(
            ScheduledOperation.broadcast(Scenario.millis(100), "n0", 7),
            ScheduledOperation.read(Scenario.millis(400), "n2"));
    Fault cut = Fault.cut(FaultKind.PARTITION, Link.between(List.of("n0"), List.of("n2")));
    Schedule schedule =
        Schedule.of(operations, List.of(new ScheduledFault(0, Scenario.seconds(1), cut)));
    return ScenarioBuilder.of(Challenge.NONE)
        .nodes(3)
        .latency(50)
        .seconds(1)
        .schedule(schedule)
        .build();
  }
}
