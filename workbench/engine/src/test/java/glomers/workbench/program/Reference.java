package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Compares the usual simulation of a program with one that has a class loader for each node. */
public final class Reference {
  private static final Scenario CALM =
      ScenarioBuilder.of(Challenge.C3B).nodes(3).seconds(1).seed(3).build();
  private static final Scenario CRASHES =
      ScenarioBuilder.of(Challenge.CRASH).nodes(3).seconds(2).interval(0.5).seed(3).build();

  private Reference() {}

  /** Both ways give the same history, messages, logs and findings, with and without crashes. */
  public static void assertSameBytes(LoadedProgram program) {
    for (Scenario scenario : List.of(CALM, CRASHES)) {
      assertThat(records(scenario, program)).isEqualTo(records(scenario, program::reference));
    }
  }

  private static List<String> records(Scenario scenario, Supplier<NodeProgram> nodes) {
    List<String> lines = new ArrayList<>();
    Outcome outcome =
        Simulation.run(
            scenario,
            nodes,
            List.of(),
            operation -> lines.add(operation.toString()),
            entry -> lines.add(entry.arrived() + " " + entry.packet().message()),
            (node, now, line) -> lines.add(now + " " + node + " " + line),
            EventLoop.virtual());
    assertThat(outcome.injectedFaults().stream().anyMatch(it -> it.fault().kind().crashes()))
        .isEqualTo(scenario.hasCrashes());
    outcome.findings().forEach(finding -> lines.add(finding.message()));
    return lines;
  }
}
