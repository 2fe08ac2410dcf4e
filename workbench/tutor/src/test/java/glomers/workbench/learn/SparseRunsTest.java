package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.learn.CursorNode.Mistake;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Remark;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs with few values, and then silence, show the losses that later values would repair. */
class SparseRunsTest {
  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({
    "RETURNS_IN_THE_LOOP, partition",
    "HAS_ONE_CURSOR, partition",
    "REORDERS_AT_A_RESTART, safe"
  })
  void a_loss_that_a_later_value_would_repair_fails_its_step(Mistake mistake, String id)
      throws Exception {
    assertThat(run(id, () -> new CursorNode(Mistake.NONE)).passed()).isTrue();
    assertThat(run(id, () -> new CursorNode(mistake)).result())
        .isInstanceOfSatisfying(
            StepResult.Failed.class,
            failed -> assertThat(failed.failure().got().text()).contains("is missing"));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"tries 1000 times, a partition of ten minutes", "queues 100 values, 140 values"})
  void a_value_that_never_arrives_after_a_long_partition_fails_the_step_faults(
      String mistake, String unusual) throws Exception {
    StepReport report = run("faults", () -> new EdgeNode(mistake));

    assertThat(report.stepToSkip()).contains("faults");
    assertThat(((StepResult.Failed) report.result()).failure().counterexample().get(0))
        .contains(unusual);
  }

  @Tag("slow")
  @Test
  void a_long_partition_that_is_too_large_to_simulate_is_named() throws Exception {
    assertThat(run("faults", () -> new EdgeNode("sets a million timers")).remarkTexts())
        .anyMatch(it -> it.contains("skipped a run with a partition of ten minutes"));
  }

  @Tag("slow")
  @Test
  void a_value_that_is_only_late_after_a_long_partition_passes() throws Exception {
    Supplier<NodeProgram> program = () -> new EdgeNode("backs off gently");

    assertThat(run("faults", program).passed()).isTrue();
    assertThat(
            Remark.findBeyond(Challenge.C3C, Subjects.simulated("mine", program), directory)
                .orElseThrow()
                .message())
        .contains("The value is just late");
  }

  @Tag("slow")
  @Test
  void a_run_whose_crashes_come_before_the_first_commit_fails_no_step() throws Exception {
    assertThat(
            run(
                    "blackout",
                    () -> new BatchingNode(BatchingNode.Mistake.NONE, Duration.ofMillis(900)))
                .passed())
        .isTrue();
  }

  @Test
  void a_process_gets_a_run_in_which_one_of_three_nodes_is_cut_off_from_one_value() {
    assertThat(step(Ladder.ofProcesses(Challenge.C3C), "partition").check().real())
        .extracting(RealRun::scenario)
        .filteredOn(scenario -> scenario.nodeCount() == 3)
        .extracting(it -> it.schedule().scheduledFaults().get(0).fault().detail())
        .containsExactly("n0 -> n2, n1 -> n2, n2 -> n0, n2 -> n1");
  }

  private StepReport run(String id, Supplier<NodeProgram> program) throws Exception {
    Ladder ladder = Ladder.to(Challenge.CRASH);
    Step step = step(ladder, id);
    Subject subject = Subjects.simulated("mine", program);
    CounterexampleFiles files = new CounterexampleFiles(directory);
    return new StepReport(
        step, step.check().run(subject, ladder.judge(step), files, ladder.share(step)), 0);
  }

  private static Step step(Ladder ladder, String id) {
    return ladder.steps().stream().filter(it -> it.id().equals(id)).findAny().orElseThrow();
  }
}
