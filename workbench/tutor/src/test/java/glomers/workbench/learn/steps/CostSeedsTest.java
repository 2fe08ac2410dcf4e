package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.MistakenNode;
import glomers.workbench.learn.Subjects;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CostSeedsTest {
  @TempDir private Path directory;

  @Test
  void only_the_last_step_to_a_challenge_with_faults_runs_the_seeds_of_the_table() {
    assertThat(Challenge.withTask().stream().flatMap(goal -> Ladder.to(goal).steps().stream()))
        .filteredOn(step -> step.check() instanceof CostSeeds)
        .extracting(Step::id)
        .containsExactly("challenge-3c", "challenge-crash");
  }

  @Tag("slow")
  @Test
  void an_invalid_seed_fails_the_step_and_is_shrunk() throws Exception {
    StepResult result = run(0, () -> new MistakenNode("gives up after ten attempts"));

    StepFailure failure = ((StepResult.Failed) result).failure();
    assertThat(failure.isLoss()).isTrue();
    assertThat(failure.replayed().orElseThrow().nodeCount()).isEqualTo(2);
  }

  @Tag("slow")
  @Test
  void the_table_reuses_the_runs_of_the_step_and_ignores_strict_findings() throws Exception {
    AtomicInteger nodes = new AtomicInteger();
    Supplier<NodeProgram> program =
        () -> {
          nodes.incrementAndGet();
          return new ThrowsHarmlessly();
        };

    StepResult result = run(20, program);

    assertThat(nodes).hasValue(5 * (20 + 15));
    ProgramSweep alone =
        CostTable.measure(
            Subjects.simulated("mine", program).program(),
            program,
            ScenarioBuilder.of(Challenge.C3C).build(),
            () -> false);
    assertThat(((StepResult.Passed) result).costs().orElseThrow().runs())
        .hasSize(30)
        .isEqualTo(alone.runs());
  }

  @Test
  void a_check_runs_no_further_seed_once_its_runs_have_sent_too_many_messages() throws Exception {
    Subject subject = Subjects.simulated("mine", () -> new MistakenNode("none"));
    ScenarioCheck check = new ScenarioCheck(6, Scenarios::peers, List.of());
    long first = subject.run(Scenarios.peers(0), Journal.NONE).net().servers().sent();
    StepJudge judge = new StepJudge(Set.of(), Map.of());
    List<Integer> omitted = new ArrayList<>();
    for (long limit : List.of(0L, first, Long.MAX_VALUE)) {
      StepResult result =
          check.run(subject, judge, new CounterexampleFiles(directory), outcome -> {}, limit);
      omitted.add(((StepResult.Passed) result).omittedSeeds());
    }
    assertThat(omitted).containsExactly(5, 4, 0);
  }

  /** Runs the check with a judge that ignores every finding, as if its step were skipped. */
  private StepResult run(int ownSeeds, Supplier<NodeProgram> program) throws Exception {
    ScenarioCheck own =
        new ScenarioCheck(ownSeeds, seed -> Scenarios.challenge(Challenge.C3C, seed), List.of());
    return new CostSeeds(Challenge.C3C, own, Check.All.of())
        .run(
            Subjects.simulated("mine", program),
            new StepJudge(EnumSet.allOf(FindingKind.class), Map.of()),
            new CounterexampleFiles(directory));
  }

  private static final class ThrowsHarmlessly implements NodeProgram {
    @Override
    public String name() {
      return "mine";
    }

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
