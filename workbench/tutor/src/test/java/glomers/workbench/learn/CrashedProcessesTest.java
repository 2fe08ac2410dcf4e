package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.Scripts;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Help.Ansi;

/** The steps about crashes, with processes that are killed. */
@Tag("slow")
class CrashedProcessesTest {
  @TempDir private Path directory;

  @ParameterizedTest(name = "a process that {0} fails at {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          stores nothing              | restart | restarted without the value.
          leaves values in a buffer   | restart | restarted without the value.
          sends nothing again         | resend  | n1 crashed at 2.
          numbers its requests from 1 | replies | another request with the same msg_id
          keeps ids, counted from 1   | replies | another request with the same msg_id
          rounds large ids            | replies | That looks like a rounded copy of msg_id
          """)
  void a_process_with_a_mistake_fails_at_its_step(String mistake, String step, String words)
      throws Exception {
    Ladder ladder = ladder(id -> id.equals(step));
    StepReport last = last(ladder, mistake);
    assertThat(last.result()).isInstanceOf(StepResult.Failed.class);
    assertThat(text(ladder, last)).contains(words);
  }

  @Test
  void a_process_without_a_mistake_passes_every_step() throws Exception {
    Ladder ladder = ladder(id -> true);
    StepReport last = last(ladder, "none");
    assertThat(last.step().id() + (last.passed() ? " passes" : " fails"))
        .as(text(ladder, last))
        .isEqualTo("challenge-crash passes");
  }

  /** Some of the steps about crashes. */
  private static Ladder ladder(Predicate<String> ids) {
    return new Ladder(
        Challenge.CRASH,
        Ladder.ofProcesses(Challenge.CRASH).steps().stream()
            .filter(step -> step.challenge() == Challenge.CRASH && ids.test(step.id()))
            .toList());
  }

  private static String text(Ladder ladder, StepReport report) {
    return String.join("\n", new LadderText(ladder, Ansi.OFF).explanation(report));
  }

  private StepReport last(Ladder ladder, String mistake) throws Exception {
    Scripts.assumePython();
    List<String> command = Scripts.python("mistakes", "crashing.py");
    SystemUnderTest program =
        SystemUnderTest.executable(
            "crashing", Path.of(command.get(0)), List.of("-B", command.get(2), mistake));
    Subject subject = new ProgramSubject(program, directory, Timeouts.MAELSTROM, List.of());
    List<StepReport> reports =
        new Climb(ladder, new CounterexampleFiles(directory)).run(subject, Climb.Listener.NONE);
    return reports.get(reports.size() - 1);
  }
}
