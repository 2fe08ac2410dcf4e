package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code learn} finds our solution to each challenge. */
@Tag("slow")
class SolutionsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "3a, SingleNodeBroadcast",
    "3b, MultiNodeBroadcast",
    "3c, FaultTolerantBroadcast",
    "3d, FaultTolerantBroadcast",
    "3e, BatchBroadcast",
    "crash, DiskBroadcast"
  })
  void the_key_d_shows_the_difference_from_our_solution(String challenge, String solution)
      throws Exception {
    Files.writeString(directory.resolve("Mine.java"), "class Mine implements NodeProgram {}\n");
    List<String> command = CommandRun.command(Shell.classPath(Optional.empty()), Part.HOME);
    command.addAll(List.of("learn", directory.toString(), "--challenge", challenge));
    Process learn = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (BufferedReader screen = learn.inputReader();
        Writer keys = learn.outputWriter()) {
      until(screen, "keys: ");
      keys.write("dyq\n");
      keys.flush();
      assertThat(until(screen, "+++ ")).endsWith(solution + ".java");
    } finally {
      learn.destroy();
    }
  }

  @Test
  void what_a_program_with_a_disk_costs_stands_beside_our_solution() throws Exception {
    CommandRun run = learnWithCopyOf("disk/DiskBroadcast.java", "crash");
    List<String> costs =
        run.output().lines().filter(line -> line.matches("  (yours|crash-disk)  .*")).toList();
    assertThat(costs).as(run.output()).hasSize(2);
    assertThat(costs.get(1).replace("crash-disk", "yours     ")).isEqualTo(costs.get(0));
  }

  @Test
  void the_costs_name_our_solution_to_a_challenge_with_targets() throws Exception {
    CommandRun run = learnWithCopyOf("batch/BatchBroadcast.java", "3e");
    assertThat(run.output()).contains("\n  yours ", "\n  3c-batch ");
  }

  private CommandRun learnWithCopyOf(String exercise, String challenge) throws Exception {
    Path ours = Path.of("../../docs/exercises/src/main/java/glomers/exercises", exercise);
    Files.copy(ours, directory.resolve(ours.getFileName()));
    return CommandRun.of(
        directory.getParent(), "learn", directory.toString(), "--challenge", challenge, "--once");
  }

  private static String until(BufferedReader screen, String begin) throws IOException {
    String line = screen.readLine();
    while (line != null && !line.startsWith(begin)) {
      line = screen.readLine();
    }
    return String.valueOf(line);
  }
}
