package glomers.workbench.run;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.history.Operation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.Topology;
import glomers.workbench.values.Explanation;
import glomers.workbench.values.Recording;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The verdicts on a relay without acknowledgements, with and without faults. */
@Tag("golden")
class VerdictOfRunsTest {
  @Test
  void without_faults_the_test_is_valid() {
    Outcome outcome = Simulation.run(total().strict().seed(1).build(), RelayNode::new);
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void every_fault_affects_something_begins_in_the_first_half_and_ends_with_the_operations(
      FaultKind fault) {
    for (long seed = 0; seed < 20; seed++) {
      Outcome outcome = Simulation.run(total().faults(fault).seed(seed).build(), RelayNode::new);
      assertThat(outcome.affected(fault)).as("seed %d", seed).isPositive();
      assertThat(outcome.injectedFaults().get(0).begin()).isLessThan(Scenario.seconds(10));
      assertThat(outcome.injectedFaults()).allMatch(injected -> injected.end().isPresent());
      long starts = count(outcome, "start-" + fault);
      assertThat(starts).isEqualTo(outcome.injectedFaults().size());
      assertThat(count(outcome, "stop-" + fault)).isEqualTo(starts);
    }
  }

  /** A paused node sends nothing, so that a cut of its links touches nothing. */
  @Test
  void a_fault_that_another_one_hides_leaves_the_verdict_alone() {
    ScheduledFault pause = new ScheduledFault(0, Scenario.seconds(2), Fault.pause(List.of("n0")));
    ScheduledFault cut =
        new ScheduledFault(
            0,
            Scenario.seconds(2),
            Fault.cut(FaultKind.ONE_WAY, List.of(new Link("n0", "n1"), new Link("n0", "n2"))));
    for (List<ScheduledFault> faults : List.of(List.of(pause, cut), List.of(cut))) {
      List<ScheduledOperation> operations =
          List.of(ScheduledOperation.broadcast(Scenario.seconds(3), "n0", 2));
      Outcome outcome =
          Simulation.run(
              ScenarioBuilder.of(Challenge.NONE)
                  .nodes(3)
                  .seconds(4)
                  .topology(Topology.TOTAL)
                  .schedule(Schedule.of(operations, faults))
                  .build(),
              RelayNode::new);
      assertThat(outcome.affected(FaultKind.ONE_WAY)).isZero();
      assertThat(outcome.findings()).extracting(Finding::kind).containsExactly("vacuous");
      assertThat(outcome.verdict())
          .isEqualTo(faults.contains(pause) ? Verdict.VALID : Verdict.UNKNOWN);
    }
  }

  @Test
  void a_lost_value_is_explained_by_the_partition_and_the_message_that_it_lost(
      @TempDir Path directory) throws Exception {
    Scenario scenario = total().faults(FaultKind.PARTITION).seed(1).build();
    Recording run = Recordings.simulate(scenario, RelayNode::new, directory);
    Explanation explanation = run.explanations().get(0);
    assertThat(explanation.outcome()).isEqualTo("lost");
    assertThat(explanation.value()).isEqualTo(run.outcome().workload().lost().get(0));
    assertGolden("lost-in-partition", explanation.sentences());
  }

  @Test
  void the_same_seed_gives_the_same_run_and_another_seed_a_different_one() {
    List<Operation> once =
        Simulation.run(total().faults(FaultKind.values()).seed(6).build(), RelayNode::new)
            .history();
    assertThat(
            Simulation.run(total().faults(FaultKind.values()).seed(6).build(), RelayNode::new)
                .history())
        .isEqualTo(once);
    assertThat(
            Simulation.run(total().faults(FaultKind.values()).seed(7).build(), RelayNode::new)
                .history())
        .isNotEqualTo(once);
  }

  private static ScenarioBuilder total() {
    return ScenarioBuilder.of(Challenge.C3B).topology(Topology.TOTAL);
  }

  private static long count(Outcome outcome, String function) {
    return outcome.history().stream().filter(op -> op.function().equals(function)).count();
  }
}
