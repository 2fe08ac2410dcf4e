package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static glomers.workbench.learn.Climbs.step;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.gallery.MistakenNode;
import glomers.workbench.learn.steps.Got;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Scenarios;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.watch.Hints;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;
import picocli.CommandLine.Help.Ansi;

class LadderTest {
  @ParameterizedTest
  @CsvSource({
    "C3A, 5, challenge-3a",
    "C3B, 9, challenge-3b",
    "C3C, 13, challenge-3c",
    "C3D, 14, targets-3d",
    "C3E, 14, targets-3e",
    "CRASH, 20, challenge-crash"
  })
  void a_ladder_ends_with_its_challenge(Challenge challenge, int steps, String last) {
    List<Step> ladder = Ladder.to(challenge).steps();
    assertThat(ladder).hasSize(steps);
    assertThat(ladder.get(steps - 1).id()).isEqualTo(last);
  }

  @Test
  void a_terminal_counts_the_later_steps_so_that_the_failure_stays_on_the_screen() {
    Ladder ladder = Ladder.to(Challenge.CRASH);
    assertThat(new LadderText(ladder, Ansi.OFF).rest(List.of())).hasSize(20);
    assertThat(new LadderText(ladder, Ansi.ON).rest(List.of()))
        .hasSize(2)
        .last()
        .asString()
        .endsWith("and 19 more steps");
  }

  @Test
  void the_targets_of_3d_are_no_step_to_3e() {
    assertThat(Ladder.to(Challenge.C3E).steps())
        .extracting(Step::id)
        .containsSubsequence("challenge-3c", "targets-3e")
        .doesNotContain("targets-3d");
  }

  @Test
  void a_step_says_how_it_goes_beyond_its_challenge_only_for_its_own_failures() {
    Scenario lossy = ScenarioBuilder.of(Challenge.C3B).faults(FaultKind.LOSS).build();
    Scenario cut = ScenarioBuilder.of(Challenge.C3C).build();
    assertThat(whyOptional("faults", FindingKind.LOST, lossy))
        .contains(
            "This step goes beyond challenge 3c, in which the only faults are short partitions.");
    assertThat(whyOptional("faults", FindingKind.LOST, cut)).isPresent();
    assertThat(whyOptional("faults", FindingKind.NO_TOPOLOGY_OK, lossy)).isEmpty();
    assertThat(whyOptional("partition", FindingKind.LOST, cut)).isEmpty();
    assertThat(whyOptional("quiet", FindingKind.NOT_QUIET, cut)).isPresent();
    assertThat(whyOptional("quiet", FindingKind.LOST, cut)).isEmpty();
    assertThat(whyOptional("duplicates", FindingKind.LOST, cut)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "duplicates, DUPLICATE_IN_READ, true",
    "duplicates, ADDED_BY_TWO_HANDLERS, true",
    "duplicates, UNEXPECTED_VALUE, false",
    "duplicates, UNLOCKED, false",
    "duplicates, NO_ANSWER, false",
    "concurrent, RACE, true",
    "concurrent, UNEXPECTED_VALUE, false",
    "faults, LOST, true",
    "faults, FORGOTTEN_VALUE, true",
    "faults, UNEXPECTED_VALUE, false",
    "faults, HANDLER_TIMEOUT, false"
  })
  void only_the_mistake_that_a_step_is_about_gets_its_advice_and_its_excuse(
      String id, FindingKind kind, boolean isOwn) {
    Step step = step(Ladder.to(Challenge.C3C), id);
    Scenario copies = ScenarioBuilder.of(Challenge.C3B).faults(FaultKind.DUPLICATE).build();
    assertThat(whyOptional(id, kind, copies).isPresent()).isEqualTo(isOwn);
    assertThat(failed(step, kind).stepToSkip().isPresent())
        .isEqualTo(isOwn || kind == FindingKind.UNLOCKED);
    assertThat(failed(step, kind).guide().equals(step.guide())).isEqualTo(isOwn);
  }

  @ParameterizedTest
  @CsvSource({
    "peers, RACE",
    "partition, UNLOCKED",
    "duplicates, ADDED_BY_TWO_HANDLERS",
    "storm, DATA_RACE"
  })
  void a_later_check_of_threads_offers_to_skip_concurrent(String id, FindingKind kind) {
    Ladder ladder = Ladder.to(Challenge.C3C);
    assertThat(new LadderText(ladder, Ansi.OFF, 0).skip(failed(step(ladder, id), kind)))
        .containsExactly("to skip the concurrency checks: press s, or use --skip concurrent");
  }

  @ParameterizedTest
  @CsvSource({
    "partition, DUPLICATE_IN_READ, duplicates",
    "faults, NOT_QUIET, quiet",
    "challenge-3b, MESSAGE_STORM, storm"
  })
  void a_later_step_offers_to_skip_the_step_that_is_about_its_finding(
      String id, FindingKind kind, String skipped) {
    Ladder ladder = Ladder.ofProcesses(Challenge.C3C);
    assertThat(new LadderText(ladder, Ansi.OFF, 0).skip(failed(step(ladder, id), kind)))
        .containsExactly("to skip this check: press s, or use --skip " + skipped);
  }

  @Tag("slow")
  @Test
  void no_skip_is_offered_for_a_storm_that_aborts_a_required_run(@TempDir Path directory)
      throws Exception {
    Ladder ladder = Climbs.only(Ladder.to(Challenge.C3B), "challenge-3b");
    StepReport report =
        Climbs.last(ladder, Subjects.mistaken("sends on for ever, but not back"), directory);
    assertThat(failure(report).kind()).isEqualTo(FindingKind.MESSAGE_STORM);
    assertThat(report.stepToSkip()).isEmpty();
  }

  private static Optional<String> whyOptional(String step, FindingKind kind, Scenario smallest) {
    var run = new StepFailure.Simulated(smallest, Optional.empty(), List.of(), List.of());
    return step(Ladder.to(Challenge.C3C), step).whyOptional(failureOf(kind, Optional.of(run)));
  }

  @Test
  void a_lost_value_gets_the_words_for_a_lost_value_in_a_step_about_messages() {
    Step quiet = step(Ladder.to(Challenge.C3C), "quiet");
    StepReport lost = failed(quiet, FindingKind.LOST);
    assertThat(lost.guide().task()).startsWith("A value was lost");
    assertThat(Hints.of(lost, Optional.empty()).texts()).containsAll(lost.guide().hints());
    assertThat(lost.stepToSkip()).isEmpty();
    assertThat(failed(quiet, FindingKind.NOT_QUIET).guide()).isEqualTo(quiet.guide());
    assertThat(failed(quiet, FindingKind.NOT_QUIET).stepToSkip()).isPresent();
  }

  @Test
  void only_a_program_with_an_stdin_must_read_long_lines() {
    assertThat(Ladder.to(Challenge.C3B).steps()).extracting(Step::id).doesNotContain("lines");
    assertThat(Ladder.ofProcesses(Challenge.C3B).steps())
        .extracting(Step::id)
        .containsSubsequence("peers", "lines", "duplicates", "challenge-3b");
  }

  @Test
  void only_the_step_about_long_lines_sends_any() {
    assertThat(Ladder.all())
        .filteredOn(
            step -> step.check().real().stream().anyMatch(run -> run.has(RealRun.Trait.LONG_LINES)))
        .extracting(Step::id)
        .containsExactly("lines");
  }

  @Test
  void the_step_about_long_lines_asks_for_more_than_the_challenge() {
    assertThat(Ladder.optional()).contains("lines");
  }

  @ParameterizedTest
  @EnumSource(mode = Mode.EXCLUDE, names = "NONE")
  void a_ladder_runs_two_hundred_seeds_or_more(Challenge challenge) {
    assertThat(Ladder.to(challenge).seeds()).isGreaterThanOrEqualTo(Ladder.SEEDS);
  }

  @Test
  void each_step_has_its_own_name_a_task_in_sentences_and_hints() {
    List<Step> steps = Ladder.all();
    assertThat(steps).extracting(Step::id).doesNotHaveDuplicates();
    assertThat(steps)
        .allSatisfy(step -> assertThat(Hints.of(step, false).texts()).isNotEmpty())
        .allSatisfy(step ->
            assertThat(step.guide().taskFor(Optional.empty())).contains(". ").endsWith("."));
  }

  @Test
  void hints_are_about_the_mistake_if_it_is_not_the_one_that_the_step_is_about() {
    Step step = step(Ladder.to(Challenge.C3C), "partition");
    assertThat(Hints.of(failed(step, FindingKind.LOST), Optional.empty()))
        .isEqualTo(Hints.of(step, false));
    assertThat(Hints.of(failed(step, FindingKind.HANDLER_TIMEOUT), Optional.empty()).texts())
        .first()
        .isEqualTo("Is the reported line inside a loop? What would end that loop?");
  }

  @Test
  void hints_for_a_storm_are_those_of_the_step_that_is_about_storms() {
    Ladder ladder = Ladder.to(Challenge.C3C);
    StepReport failed = failed(step(ladder, "partition"), FindingKind.MESSAGE_STORM);
    assertThat(Hints.of(failed, Optional.empty()))
        .isEqualTo(Hints.of(step(ladder, "storm"), false));
  }

  /** A node that dies at each message of a peer loses values. */
  @Test
  void hints_are_about_the_exception_that_explains_the_failure() throws Exception {
    Outcome outcome =
        Simulation.run(
            Scenarios.peers(1), () -> new MistakenNode("crashes on the second value"), List.of());
    assertThat(outcome.exceptions()).isNotEmpty();
    assertThat(Got.cause(FindingKind.LOST, outcome)).isEqualTo(FindingKind.EXCEPTION);
  }

  @Test
  void a_process_that_gives_up_after_five_seconds_does_not_solve_challenge_3c() throws Exception {
    Outcome outcome =
        Simulation.run(
            Scenarios.challenge(Challenge.C3C, 6),
            () -> new MistakenNode("gives up after ten attempts"),
            List.of());
    assertThat(outcome.workload().lost()).isNotEmpty();
  }

  @Test
  void a_program_that_ignores_a_reply_that_the_network_made_late_fails() throws Exception {
    Outcome outcome =
        Simulation.run(
            Scenarios.quiet(6),
            () -> new MistakenNode("waits a second for an acknowledgement"),
            List.of());
    Ladder ladder = Ladder.to(Challenge.C3C);
    Finding against = ladder.judge(step(ladder, "quiet")).against(outcome).orElseThrow();
    assertThat(against.kind()).isEqualTo("not-quiet");
    assertThat(against.message())
        .containsPattern("replied to the first with .* after 1.20 s")
        .contains("ignores replies");
    assertThat(outcome.isInDoubt(against)).as("the slow network is not a delay").isFalse();
  }

  private static StepReport failed(Step step, FindingKind kind) {
    return new StepReport(step, new StepResult.Failed(failureOf(kind, Optional.empty())), 0);
  }

  private static StepFailure failureOf(FindingKind kind, Optional<StepFailure.Simulated> run) {
    var context = new StepFailure.Context(false, false, false, false, false);
    return new StepFailure(
        kind, kind, context, "", new Got(""), List.of(), 0, "", Optional.empty(), run);
  }

  @Test
  void an_early_step_ignores_what_a_later_step_is_about() {
    Ladder ladder = Ladder.to(Challenge.C3C);
    Set<FindingKind> ofPeers = ladder.judge(step(ladder, "peers")).others();
    assertThat(ofPeers)
        .contains(FindingKind.MESSAGE_STORM, FindingKind.NOT_QUIET)
        .doesNotContain(FindingKind.SENDS_TO_ITSELF);
    assertThat(ladder.judge(step(ladder, "faults")).others())
        .containsExactly(FindingKind.ROUNDED_ID);
  }

  @Test
  void only_processes_that_crash_are_told_that_a_missing_fsync_does_not_show() {
    assertThat(Ladder.ofProcesses(Challenge.CRASH).missesSyncs()).isTrue();
    assertThat(Ladder.ofProcesses(Challenge.C3C).missesSyncs()).isFalse();
    assertThat(Ladder.to(Challenge.CRASH).missesSyncs()).isFalse();
  }

  @Test
  void the_list_of_all_steps_names_each_of_them() {
    String list = LadderText.allSteps(Optional.empty()).stream().collect(Collectors.joining("\n"));
    for (Step step : Ladder.all()) {
      assertThat(list).contains("  " + step.id() + " ", step.sentence());
    }
  }
}
