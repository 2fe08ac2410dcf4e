package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.watch.NextAction;
import glomers.workbench.learn.watch.PrintedClimb;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.scenario.Challenge;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

class ProjectSourceTest {
  @Test
  void the_workbooks_own_part_is_not_taken_for_a_program_of_the_same_name() throws Exception {
    assertThat(source(Optional.of("3a")).title()).isEqualTo("3a, our solution");
    assertThat(source(Optional.empty()).title()).isEqualTo("3a");
  }

  @Test
  void the_first_line_says_that_our_solution_is_tested(@TempDir Path directory) throws Exception {
    Ladder ladder = Ladder.to(Challenge.C3A);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintedClimb climb =
        new PrintedClimb(
            source(Optional.of("3a")),
            ladder,
            directory,
            new LadderText(ladder, Ansi.OFF),
            new NextAction("", seeds -> List.of()),
            Optional.empty(),
            new PrintStream(out, true, StandardCharsets.UTF_8));
    climb.run(0, "");
    assertThat(out.toString(StandardCharsets.UTF_8)).startsWith("3a, our solution: ");
  }

  @Test
  void an_exercise_runs_as_processes_from_a_temporary_directory(@TempDir Path logs)
      throws Exception {
    Path exercise = Path.of("../../docs/exercises/src/main/java/glomers/exercises/batch");
    Source source =
        new ProjectSource(
            JavaProject.of(exercise),
            ProgramCompiler.ofThisJdk(),
            List.of(),
            List.of("--real"),
            Optional.of("3c-batch"),
            Optional.empty(),
            Optional.of(logs));
    var subject = ((Attempt.Ready) source.attempt()).subject();
    assertThat(subject.inProcess()).isEmpty();
    assertThat(subject.program().command()).anyMatch(word -> word.contains("glomers-classes"));
    assertThat(subject.climbCommand()).isEqualTo("./glomers learn 3c-batch --real --once");
    assertThat(exercise.resolve("target")).doesNotExist();
  }

  private static ProjectSource source(Optional<String> part) throws Exception {
    return new ProjectSource(
        new JavaProject(Path.of("3a")),
        ProgramCompiler.ofThisJdk(),
        List.of(),
        List.of(),
        part,
        Optional.empty(),
        Optional.empty());
  }
}
