package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.gallery.MistakenNode;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.Subjects;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CostSeedsTest {
  @TempDir private Path directory;

  @Test
  void only_the_last_step_to_a_challenge_with_faults_runs_the_seeds_of_the_table() {
    assertThat(Challenge.withTask().stream().flatMap(goal -> Ladder.to(goal).steps().stream()))
        .filteredOn(step ->
            step.check() instanceof Check.All all
                && all.checks().stream().anyMatch(CostSeeds.class::isInstance))
        .extracting(Step::id)
        .containsExactly("challenge-3c", "challenge-crash");
  }

  @Tag("slow")
  @Test
  void an_invalid_seed_fails_the_step_and_is_shrunk() throws Exception {
    StepResult result = run(Long.MAX_VALUE, () -> new MistakenNode("gives up after ten attempts"));

    StepFailure failure = ((StepResult.Failed) result).failure();
    assertThat(failure.isLoss()).isTrue();
    assertThat(failure.replayed().orElseThrow().nodeCount()).isEqualTo(2);
  }

  @Tag("slow")
  @Test
  void the_table_has_the_runs_that_compare_makes_and_ignores_strict_findings() throws Exception {
    ProgramSweep alone =
        CostTable.measure(
            Subjects.simulated("mine", ThrowsHarmlessly::new).program(),
            ThrowsHarmlessly::new,
            ScenarioBuilder.of(Challenge.C3C).build(),
            CostTable.SEEDS,
            () -> false);

    assertThat(costs(run(Long.MAX_VALUE, ThrowsHarmlessly::new)).runs())
        .hasSize(30)
        .isEqualTo(alone.runs());
  }

  @Test
  void a_spent_share_leaves_the_table_one_seed() throws Exception {
    StepResult result = run(-1, () -> new MistakenNode("none"));

    assertThat(costs(result).runs()).hasSize(1);
    assertThat(((StepResult.Passed) result).omittedSeeds()).isEqualTo(29);
  }

  @Test
  void a_check_runs_no_further_seed_once_messages_and_their_bytes_have_spent_the_share()
      throws Exception {
    Subject subject = Subjects.mistaken("none");
    ScenarioCheck check = new ScenarioCheck(6, seed -> Scenarios.peers(3), List.of());
    long messages =
        subject.run(Scenarios.peers(3), Journal.NONE, subject.loop()).net().servers().sent();
    StepJudge judge = new StepJudge(Set.of(), Map.of());

    List<Integer> omitted = new ArrayList<>();
    for (long share : List.of(0L, messages, Long.MAX_VALUE)) {
      StepResult result =
          check.run(subject, judge, new CounterexampleFiles(directory), new WorkShare(share));
      omitted.add(((StepResult.Passed) result).omittedSeeds());
    }

    assertThat(omitted).containsExactly(5, 5, 0);
  }

  private static ProgramSweep costs(StepResult result) {
    return ((StepResult.Passed) result).costs().orElseThrow();
  }

  /** Runs the check with a judge that ignores every finding, as if its step were skipped. */
  private StepResult run(long share, Supplier<NodeProgram> program) throws Exception {
    return new CostSeeds(Challenge.C3C)
        .run(
            Subjects.simulated("mine", program),
            new StepJudge(EnumSet.allOf(FindingKind.class), Map.of(), Set.of(), Set.of(), true),
            new CounterexampleFiles(directory),
            new WorkShare(share));
  }

  private static final class ThrowsHarmlessly implements SampleProgram {

    @Override
    public void start(Node node, List<String> args) {
      new MistakenNode("none").start(node, args);
      node.runLater(
          Duration.ofSeconds(1),
          () -> {
            throw new IllegalStateException();
          });
    }
  }
}
