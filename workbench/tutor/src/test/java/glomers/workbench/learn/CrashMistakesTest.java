package glomers.workbench.learn;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static glomers.workbench.scenario.ScheduledOperation.broadcast;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.BatchingNode.Mistake;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Scenarios;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.ScheduledFault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

/** Each mistake about crashes stops a program at a step that names it. */
@Tag("golden")
class CrashMistakesTest {
  /** Without the steps to 3c. */
  private static final Ladder LADDER =
      new Ladder(
          Challenge.CRASH,
          Ladder.to(Challenge.CRASH).steps().stream()
              .filter(step -> step.challenge() == Challenge.CRASH)
              .toList());

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest(name = "a program that {0} stops at {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          keeps its values in memory               | restart
          never syncs                              | restart
          stores only what clients send            | received
          syncs only what clients send             | received
          sends nothing again after a crash        | resend
          sends its values once after a crash      | resend
          syncs after a while                      | safe
          replies before it syncs                  | safe
          replies before it tells anybody, and asks its peers | safe
          numbers its requests from 1              | replies
          numbers the requests to each peer from 1 | replies
          asks its peers                           | blackout
          never reads its disk, and asks its peers | blackout
          syncs every ten seconds, and asks its peers | safe
          stores only fifty values                 | challenge-crash
          finds only fifty values                  | challenge-crash
          """)
  void a_mistake_stops_a_program_at_its_step(String mistake, String step) throws Exception {
    StepReport last = last(LADDER, mistake);
    String text = text(last);
    assertThat(last.step().id()).as(text).isEqualTo(step);
    assertGolden(mistake, text);
  }

  @Test
  void an_exception_at_a_restart_has_its_class_and_line() throws Exception {
    assertThat(text(last(LADDER, "writes what it can't parse")))
        .containsPattern(
            "n0 can't be started: java.lang.NumberFormatException: .*, at CrashingNode.java:\\d+");
  }

  @Test
  void a_message_whose_handler_crashed_is_told_before_the_crash() throws Exception {
    StepReport last = last(LADDER, "replies to nodes before it syncs");
    assertGolden("handler-of-message-crashed", text(last));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void a_value_that_waits_for_its_sync_must_not_be_shown(int millis) throws Exception {
    StepReport last = last(Mistake.SHOWS_IT, millis);
    assertThat(last.step().id()).isEqualTo("safe");
    assertGolden("shown-before-sync-" + millis, text(last));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void a_value_that_waits_for_its_sync_must_not_be_acknowledged_when_it_arrives_again(int millis)
      throws Exception {
    StepReport last = last(Mistake.ACKNOWLEDGES_A_REPEAT, millis);
    assertThat(last.step().id()).isEqualTo("safe");
    assertGolden("acknowledged-before-sync-" + millis, text(last));
  }

  @Test
  void a_value_that_waits_for_its_sync_must_not_be_passed_on() throws Exception {
    StepReport last = last(Mistake.PASSES_IT_ON, 100);
    assertThat(last.step().id()).isEqualTo("safe");
    assertGolden("passed-on-before-sync", text(last));
  }

  @Tag("slow")
  @ParameterizedTest
  @EnumSource
  void a_batch_must_be_synced_whichever_of_its_values_is_new(GossipingNode.Syncs syncs)
      throws Exception {
    Ladder safe =
        new Ladder(
            Challenge.CRASH,
            LADDER.steps().stream().filter(step -> step.id().equals("safe")).toList());
    StepReport last = last(safe, Subjects.simulated("gossiping", () -> new GossipingNode(syncs)));
    assertThat(last.passed()).as(text(last)).isEqualTo(syncs == GossipingNode.Syncs.IF_ANY_IS_NEW);
    assertThat(last.passed() || text(last).contains("to its disk without syncing"))
        .as(text(last))
        .isTrue();
  }

  /** The read that began last lacks it, and began before the other one had shown it. */
  @Test
  void a_value_that_counts_as_never_read_is_not_called_stable() {
    Fault crash = Fault.stop(CrashKind.CRASH, List.of("n0"), 0);
    Outcome outcome =
        Simulation.run(
            Scenarios.written(
                    2,
                    List.of(broadcast(0, "n0", 0), broadcast(0, "n1", 1)),
                    List.of(new ScheduledFault(1, 1, crash)))
                .build(),
            () -> new BatchingNode(Mistake.PASSES_IT_ON, Duration.ofMillis(100)));
    assertThat(outcome.workload().neverRead()).containsExactly(0L);
    assertThat(VerdictText.block(outcome, List.of()))
        .contains("not-everywhere")
        .doesNotContain("the stable values");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void a_program_may_sync_many_values_at_once(int millis) throws Exception {
    StepReport last = last(Mistake.NONE, millis);
    assertThat(last.passed()).as(text(last)).isTrue();
  }

  @Tag("slow")
  @Test
  void a_program_with_a_disk_and_no_mistake_passes_every_step() throws Exception {
    StepReport last = last(Ladder.to(Challenge.CRASH), "none");
    assertThat(last.passed()).as(text(last)).isTrue();
    assertThat(last.step().id()).isEqualTo("challenge-crash");
  }

  private String text(StepReport report) {
    return String.join("\n", new LadderText(LADDER, Ansi.OFF).explanation(report))
            .replace(directory + "/", "")
        + "\n";
  }

  private StepReport last(Mistake mistake, int millis) throws Exception {
    Duration delay = Duration.ofMillis(millis);
    return last(LADDER, Subjects.simulated("batching", () -> new BatchingNode(mistake, delay)));
  }

  private StepReport last(Ladder ladder, String mistake) throws Exception {
    return last(ladder, Subjects.simulated("crashing", () -> new CrashingNode(mistake)));
  }

  private StepReport last(Ladder ladder, Subject subject) throws Exception {
    List<StepReport> reports =
        new Climb(ladder, new CounterexampleFiles(directory)).run(subject, Climb.Listener.NONE);
    return reports.get(reports.size() - 1);
  }
}
