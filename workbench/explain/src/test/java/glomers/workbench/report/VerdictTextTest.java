package glomers.workbench.report;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.workbench.checker.Verdict;
import glomers.workbench.gallery.SendsOnce;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("golden")
class VerdictTextTest {
  @Tag("slow")
  @Test
  void targets_that_are_met_are_listed_and_those_that_are_missed_with_the_difference() {
    assertGolden("targets-met", targets(settings().topology(Topology.TREE4)));
    assertGolden("targets-missed", targets(settings().topology(Topology.TOTAL)));
  }

  @Test
  void targets_are_not_judged_at_other_settings_and_these_are_named() {
    assertGolden("targets-not-judged", targets(settings().nodes(3).latency(0).seconds(4)));
  }

  /** Keeps values in a list, and tells nobody. */
  private static final class OwnList extends SendsOnce {
    OwnList() {
      values = new ArrayList<>();
    }

    @Override
    protected void send(String peer, Body.Broadcast value) {}
  }

  @Test
  void what_the_last_line_of_a_valid_test_leaves_out_is_said_below_the_findings() {
    assertGolden("duplicate", ownList(1, 7, 7));
    assertThat(ownList(1, 7)).doesNotContain("--strict");
  }

  @Test
  void stable_values_that_a_node_lacks_at_the_end_are_counted() {
    assertGolden("missing-on-one", ownList(2, 7));
  }

  @Test
  void a_finding_of_several_nodes_is_shown_once_with_the_names_of_the_others() {
    assertGolden("missing-on-several", ownList(4, 7));
  }

  /** The values go to the node that is read last. */
  private static String ownList(int nodes, long... values) {
    List<ScheduledOperation> operations =
        LongStream.of(values)
            .mapToObj(value -> ScheduledOperation.broadcast(0, "n" + (nodes - 1), value))
            .toList();
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B)
            .nodes(nodes)
            .schedule(Schedule.of(operations, List.of()))
            .build();
    Outcome outcome = Simulation.run(scenario, OwnList::new, List.of());
    assertThat(outcome.workload().verdict()).isEqualTo(Verdict.VALID);
    return VerdictText.block(outcome, List.of());
  }

  private static ScenarioBuilder settings() {
    return ScenarioBuilder.of(Challenge.C3D).seed(1);
  }

  private static List<String> targets(ScenarioBuilder settings) {
    Outcome outcome = Simulation.run(settings.build(), RelayNode::new);
    return VerdictText.block(outcome, List.of())
        .lines()
        .filter(line -> line.startsWith("  targets ") || line.startsWith("A target "))
        .map(line -> line.replaceFirst("^(  targets +|A target is )", ""))
        .toList();
  }
}
