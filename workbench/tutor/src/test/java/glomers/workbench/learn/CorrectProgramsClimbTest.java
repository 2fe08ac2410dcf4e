package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.text;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.CorrectProgram;
import glomers.workbench.correct.ForwardsAsItCame;
import glomers.workbench.correct.LibraryNode;
import glomers.workbench.learn.steps.Check;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.ScenarioCheck;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A correct program climbs to the top, whatever its design. Only every third seed is run. */
@Tag("slow")
class CorrectProgramsClimbTest {
  private static final int EVERY = 3;

  @TempDir private Path directory;

  static List<CorrectProgram> programs() {
    return CorrectProgram.all();
  }

  @ParameterizedTest
  @MethodSource("programs")
  void every_step_passes(CorrectProgram program) throws Exception {
    assertClimbs(
        Challenge.C3C,
        Subjects.simulated(
            program.toString(), program.program(), program.args().toArray(String[]::new)));
  }

  @ParameterizedTest
  @EnumSource
  void every_step_passes_with_the_habits_of_the_usual_libraries(LibraryNode.Library first)
      throws Exception {
    assertClimbs(Challenge.C3C, Subjects.lines(() -> new LibraryNode(first)));
  }

  @Test
  void every_step_passes_with_messages_that_are_forwarded_as_they_came() throws Exception {
    assertClimbs(Challenge.C3B, Subjects.lines(ForwardsAsItCame::new));
  }

  private void assertClimbs(Challenge top, Subject subject) throws Exception {
    StepReport last = Climbs.last(lighter(Ladder.to(top)), subject, directory);
    assertThat(last.step().id() + " " + last.result().getClass().getSimpleName())
        .as(text(last))
        .isEqualTo("challenge-" + top.id() + " Passed");
  }

  private static Ladder lighter(Ladder ladder) {
    return new Ladder(
        ladder.challenge(),
        ladder.steps().stream().map(step -> step.with(lighter(step.check()))).toList());
  }

  private static Check lighter(Check check) {
    return check instanceof ScenarioCheck scenarios
        ? new ScenarioCheck(
            Math.max(1, scenarios.runs() / EVERY),
            seed -> scenarios.simulated().apply(seed * EVERY),
            scenarios.real())
        : check instanceof Check.All all
            ? new Check.All(all.checks().stream().map(each -> lighter(each)).toList())
            : check;
  }
}
