package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.correct.Scripts;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program starts as it does under Maelstrom, and on a command line. */
@Tag("environment")
class StartableProgramTest {
  private static final Path NODE = Path.of("src/test/resources/first-node.sh");

  @TempDir private Path directory;

  @Tag("slow")
  @Test
  void a_linked_java_source_without_an_interpreter_runs_beside_its_own_files() throws Exception {
    Path own = Files.createDirectory(directory.resolve("own"));
    Files.copy(NODE, own.resolve("node.sh"));
    Path source =
        Scripts.executable(
            own.resolve("Starts.java"),
            "///usr/bin/env sh \"$(dirname \"$0\")/node.sh\" ; exit $?\nclass Starts {}\n");
    Files.createSymbolicLink(directory.resolve("mine"), source);
    CommandLineRun run = test("mine");
    assertThat(run.status()).as(run.out() + run.err()).isZero();
    assertThat(directory.resolve("store/mine/latest")).exists();
  }

  @Test
  void if_a_shell_ran_a_program_of_another_language_its_end_says_so() throws Exception {
    Scripts.executable(directory.resolve("python"), "values = []\nprint(values)\n");
    CommandLineRun run = test("python");
    assertThat(run.out())
        .contains("node-died", "does not begin with #!, so it was run as a shell script.");
    assertThat(run.status()).isEqualTo(1);
  }

  private CommandLineRun test(String program) throws Exception {
    return CommandLineRun.of(
        directory,
        "test",
        "--bin",
        program,
        "--challenge",
        "3a",
        "--time-limit",
        "1",
        "--seed",
        "1");
  }
}
