package glomers.workbench.threads.races;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.CorrectProgram;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.Source;
import glomers.workbench.threads.interleaving.Interleavings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing is said of the workbook's right programs, but only because of their locks. */
class RightProgramsTest {
  private static final Path TESTS = Path.of("../engine/src/test/java/glomers/workbench");
  private static final Path EXERCISES =
      Path.of("../../docs/exercises/src/main/java/glomers/exercises");

  @TempDir private Path directory;

  /**
   * A program, with its arguments.
   *
   * @param base the class that the program extends; empty if the files have a program
   */
  record Program(List<Path> files, String base, List<String> args) {
    static Program of(Path place, String... args) {
      try (Stream<Path> files = Files.walk(place)) {
        return new Program(
            files.filter(file -> file.toString().endsWith("Broadcast.java")).toList(),
            "",
            List.of(args));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    static Program of(CorrectProgram program) {
      Class<?> type = program.program().get().getClass();
      return new Program(
          Stream.of(
                  "correct/FanOut", "correct/Variants", "correct/ListVariants", "run/SampleProgram")
              .map(name -> TESTS.resolve(name + ".java"))
              .toList(),
          type.getCanonicalName(),
          program.args());
    }

    @Override
    public String toString() {
      return (base.isEmpty() ? files.get(0).getFileName() : base) + " " + String.join(" ", args);
    }
  }

  static Stream<Program> parts() {
    return Stream.of("3a", "3b", "3c")
        .map(part -> Program.of(Path.of("../../part-" + part + "/src")));
  }

  static Stream<Program> programs() {
    return Stream.concat(
        Stream.of(
            Program.of(Path.of("../../part-3c/src"), "--relay", "origin"),
            Program.of(EXERCISES.resolve("antientropy")),
            Program.of(EXERCISES.resolve("backoff")),
            Program.of(EXERCISES.resolve("batch")),
            Program.of(EXERCISES.resolve("queue")),
            Program.of(EXERCISES.resolve("disk")),
            Program.of(EXERCISES.resolve("topology"))),
        CorrectProgram.all().stream().map(Program::of));
  }

  @ParameterizedTest
  @MethodSource("parts")
  void nothing_is_said_of_a_part_until_its_locks_are_gone(Program part) throws Exception {
    nothing_is_said_of_a_right_program_until_its_locks_are_gone(part);
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("programs")
  void nothing_is_said_of_a_right_program_until_its_locks_are_gone(Program program)
      throws Exception {
    copy(program, text -> text);
    RewrittenProgram right = rewritten(program);
    assertThat(Races.find(right).races()).isEmpty();
    for (Sharing sharing : Sharing.values()) {
      assertThat(Interleavings.find(right, sharing).found()).isEmpty();
    }
    boolean locks = copy(program, text -> text.replaceAll("synchronized( \\(\\w+\\))?", ""));
    assertThat(Races.find(rewritten(program)).races().isEmpty()).isEqualTo(!locks);
  }

  private RewrittenProgram rewritten(Program program) throws Exception {
    return RewrittenProgram.of(Source.compiled(JavaProject.of(directory)), program.args);
  }

  /** Copies the source, with only one program in it. Returns whether it is changed. */
  private boolean copy(Program program, UnaryOperator<String> change) throws IOException {
    boolean changed = false;
    for (Path file : program.files) {
      String text = Files.readString(file);
      if (!program.base.isEmpty()) {
        text = text.replaceAll("(final )?class (\\w+ (extends|implements) )", "abstract class $2");
      }
      Files.writeString(directory.resolve(file.getFileName()), change.apply(text));
      changed |= !change.apply(text).equals(text);
    }
    if (!program.base.isEmpty()) {
      Files.writeString(
          directory.resolve("Mine.java"),
          "package glomers.workbench.correct; public final class Mine extends %s {}"
              .formatted(program.base));
    }
    return changed;
  }
}
