package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Help.Ansi;

/** Each mistake about crashes stops a program at a step that names it. */
class CrashMistakesTest {
  /** Without the steps to 3c. */
  private static final Ladder LADDER =
      new Ladder(
          Challenge.CRASH,
          Ladder.to(Challenge.CRASH).steps().stream()
              .filter(step -> step.challenge() == Challenge.CRASH)
              .toList());

  @TempDir private Path directory;

  @ParameterizedTest(name = "a program that {0} stops at {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          keeps its values in memory               | restart  | n0 crashed at 0.100 s (crash 1), and came back without it.
          never syncs                              | restart  | n0 had appended 0 to its disk, without a sync.
          stores only what clients send            | received | n1 had it then.
          syncs only what clients send             | received | n0 had appended 0 to its disk, without a sync.
          sends nothing again after a crash        | resend   | n1 crashed at 0.100 s (crash 1), and has not sent it since.
          sends its values once after a crash      | resend   | Nobody sent it to n0 again.
          syncs after a while                      | safe     | n0 had appended 0 to its disk, without a sync.
          replies before it syncs                  | safe     | in the middle of a handler (crash 1), and came back without it.
          replies before it tells anybody, and asks its peers | safe | No other node had it then.
          numbers its requests from 1              | replies  | Nobody sent it to n0 again.
          numbers the requests to each peer from 1 | replies  | Nobody sent it to n0 again.
          asks its peers                           | blackout | n0, n1 crashed
          syncs every ten seconds, and asks its peers | blackout | without a sync.
          stores only fifty values                 | challenge-crash | came back without it.
          finds only fifty values                  | challenge-crash | came back without it.
          """)
  void a_mistake_stops_a_program_at_its_step(String mistake, String step, String words)
      throws Exception {
    StepReport last = last(LADDER, mistake);
    String text = String.join("\n", new LadderText(LADDER, Ansi.OFF).explanation(last));
    assertThat(last.step().id()).as(text).isEqualTo(step);
    assertThat(text).contains(words);
  }

  @Test
  void a_message_whose_handler_crashed_is_told_before_the_crash() throws Exception {
    StepReport last = last(LADDER, "replies to nodes before it syncs");
    assertThat(String.join("\n", new LadderText(LADDER, Ansi.OFF).explanation(last)))
        .containsSubsequence("n1 sent it to n0", "n0 crashed", "Nobody sent it to n0 again.");
  }

  @Test
  void a_program_with_a_disk_and_no_mistake_passes_every_step() throws Exception {
    Ladder all = Ladder.to(Challenge.CRASH);
    StepReport last = last(all, "none");
    assertThat(last.passed())
        .as(String.join("\n", new LadderText(all, Ansi.OFF).explanation(last)))
        .isTrue();
    assertThat(last.step().id()).isEqualTo("challenge-crash");
  }

  private StepReport last(Ladder ladder, String mistake) throws Exception {
    Subject subject = Subjects.simulated("crashing", () -> new CrashingNode(mistake));
    List<StepReport> reports =
        new Climb(ladder, new CounterexampleFiles(directory)).run(subject, Climb.Listener.NONE);
    return reports.get(reports.size() - 1);
  }
}
