package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.step;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.gallery.EdgeNode;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Remark;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.file.ScenarioFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Written runs find the mistakes that seeds miss. */
class EdgesTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "C3B, challenge-3b, '[20.0, 1.5, 19.46]'",
    "C3C, challenge-3b, [5.0]",
    "C3C, partition, '[2.0, 2.0, 4.75, 2.0, 1.0]'",
    "C3C, challenge-3c, '[20.0, 8.0]'"
  })
  void processes_get_long_runs_only_in_the_step_of_their_goal(
      Challenge goal, String id, String seconds) {
    Step step = step(Ladder.ofProcesses(goal), id);

    assertThat(
            step.check().real().stream().map(run -> run.scenario().timeLimitNanos() / 1e9).toList())
        .hasToString(seconds);
  }

  @Tag("slow")
  @ParameterizedTest(name = "a program that {0} gets a remark at {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          expects values to grow   | C3B   | values in descending order:
          casts to int             | C3B   | n1 showed value 705032704, which nobody had broadcast
          has room for 1000 values | C3A   | full
          knows ten peers          | C3B   | 25 nodes:
          has ambiguous keys       | C3B   | 25 nodes:
          retries only to ten peers | C3C  | 25 nodes and a partition:
          tries 1000 times         | C3C   | a partition of ten minutes:
          queues 100 values        | C3C   | 140 values sent during a 20 s partition:
          """)
  void a_run_beyond_the_challenge_makes_a_remark_that_can_be_repeated(
      String mistake, Challenge challenge, String words) throws Exception {
    Remark remark = beyond(challenge, mistake).orElseThrow();
    Path file = directory.resolve("remark.json");
    assertThat(remark.message()).contains(words);
    assertThat(remark.command()).contains("simulate", file.toString());
    assertThat(
            Simulation.run(ScenarioFile.read(file).scenario(), () -> new EdgeNode(mistake))
                .verdict())
        .isEqualTo(Verdict.INVALID);
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"none, CRASH", "tries 1000 times, C3B", "knows ten peers, C3A"})
  void runs_beyond_a_challenge_have_only_its_own_kinds_of_faults(
      String mistake, Challenge challenge) throws Exception {
    assertThat(beyond(challenge, mistake)).isEmpty();
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"sets a million timers", "sends ten megabytes"})
  void a_run_that_exceeds_its_budget_is_stopped_and_dropped(String mistake) throws Exception {
    assertThat(beyond(Challenge.C3C, mistake)).isEmpty();
  }

  @Test
  void processes_make_a_required_run_only_if_it_costs_no_extra_wait() {
    Ladder ladder = Ladder.ofProcesses(Challenge.CRASH);
    assertThat(ladder.steps())
        .filteredOn(step -> step.check().real().stream().anyMatch(run -> run.unusual().isPresent()))
        .extracting(Step::id)
        .containsExactly(
            "peers",
            "partition",
            "faults",
            "challenge-3c",
            "received",
            "resend",
            "challenge-crash");
  }

  @Test
  void the_required_runs_replace_no_seed() {
    assertThat(Ladder.to(Challenge.C3B).seeds()).isEqualTo(Ladder.SEEDS);
  }

  @ParameterizedTest
  @CsvSource({"C3D", "C3E"})
  void processes_meet_the_partitions_of_25_nodes_alone_and_without_targets(Challenge challenge) {
    List<Step> steps = Ladder.ofProcesses(challenge).steps();
    assertThat(steps.stream().flatMap(step -> step.check().real().stream()))
        .filteredOn(run -> run.unusual().isPresent() && run.has(RealRun.Trait.ALONE))
        .allSatisfy(run -> {
          assertThat(run.unusual().orElseThrow()).startsWith("25 nodes and a partition");
          assertThat(run.scenario().targets()).isEmpty();
        })
        .extracting(run -> run.scenario().schedule().scheduledFaults().get(0).fault().detail())
        .containsExactly(
            "n0 n1 n2 n3 n4 n5 n6 n7 n8 n9 n10 n11 | n12 n13 n14 n15 n16 n17 n18 n19 n20 n21 n22 n23 n24",
            "n0 n2 n4 n6 n8 n10 n12 n14 n16 n18 n20 n22 n24 | n1 n3 n5 n7 n9 n11 n13 n15 n17 n19 n21 n23");
  }

  private Optional<Remark> beyond(Challenge challenge, String mistake) throws Exception {
    return Remark.findBeyond(challenge, subject(mistake), directory);
  }

  private static Subject subject(String mistake) {
    return Subjects.simulated("mine", () -> new EdgeNode(mistake));
  }
}
