package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static glomers.workbench.learn.Climbs.step;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.workbench.gallery.EdgeNode;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Remark;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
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
  @CsvSource({"tries 1000 times, a partition of ten minutes", "queues 100 values, 140 values"})
  void a_value_that_never_arrives_after_a_long_partition_fails_the_step_faults(
      String mistake, String unusual) throws Exception {
    StepReport report = faults(mistake);

    assertThat(report.stepToSkip()).contains("faults");
    assertThat(failure(report).counterexample().get(0)).contains(unusual);
  }

  @Tag("slow")
  @Test
  void a_long_partition_that_is_too_large_to_simulate_is_named() throws Exception {
    assertThat(faults("sets a million timers").remarkTexts())
        .anyMatch(it -> it.contains("skipped a run with a partition of ten minutes"));
  }

  @Tag("slow")
  @Test
  void a_value_that_is_only_late_after_a_long_partition_passes() throws Exception {
    Supplier<NodeProgram> program = () -> new EdgeNode("backs off gently");

    assertThat(faults("backs off gently").passed()).isTrue();
    assertThat(
            Remark.findBeyond(Challenge.C3C, Subjects.simulated("mine", program), directory)
                .orElseThrow()
                .message())
        .contains("The value is just late");
  }

  @Test
  void a_process_gets_a_run_in_which_one_of_three_nodes_is_cut_off_from_one_value() {
    assertThat(step(Ladder.ofProcesses(Challenge.C3C), "partition").check().real())
        .extracting(RealRun::scenario)
        .filteredOn(scenario -> scenario.nodeCount() == 3)
        .extracting(it -> it.schedule().scheduledFaults().get(0).fault().detail())
        .containsExactly("n0 -> n2, n1 -> n2, n2 -> n0, n2 -> n1");
  }

  private StepReport faults(String mistake) throws Exception {
    Subject subject = Subjects.simulated("mine", () -> new EdgeNode(mistake));
    return Climbs.last(Climbs.only(Ladder.to(Challenge.CRASH), "faults"), subject, directory);
  }
}
