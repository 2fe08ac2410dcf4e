package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.text.Lines;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A result says what decided it first, and fits a terminal of 80 columns and 24 lines. */
class LayoutTest {
  private static final String INDENT = " ".repeat(16);

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          simulate 3c --seed 1                                  | All 97 values are in the final read of every node.
          simulate 3b --challenge 3c --seed 1                   | partition 1 kept value 1 from n0, n1, n3, n4
          simulate 3a --challenge 3b --seed 1                   | nobody sent value 0 to n0, n1, n2, n4
          simulate 3c --challenge crash --seed 903462           | n3, n4 crashed, and restarted without value 0
          simulate 3c-flood --challenge 3d --seed 1             | 558.0 messages per operation
          simulate ~/mistakes/3c-three-tries --challenge 3c --seed 1 | stopped all 3 tries to send value 1 to n0, n1, n3, n4, and n2 did not try again after 1.520 s
          simulate ~/mistakes/3c-duplicate-on-retry --challenge 3c --seed 1 | n2 showed value 0 more than once
          simulate ~/mistakes/3b-echo --challenge 3c --seed 1   | nodes sent the same message again and again
          simulate 3b --challenge 3c --seeds 30                 | 30 of 30 are invalid
          analyze ~/stores/debug-print                          | a line of n2's STDOUT is not a message
          """)
  void a_result_fits_a_screen_and_begins_with_its_cause(String command, String cause)
      throws Exception {
    String output = run(command + " --no-report").output();
    List<String> screen = output.lines().flatMap(line -> wrapped(line).lines()).toList();

    assertThat(screen).as(output).hasSizeLessThanOrEqualTo(24);
    assertThat(String.join(" ", screen.subList(0, 6)).replaceAll(" +", " ")).contains(cause);
    assertThat(output.lines().filter(line -> !line.contains("Maelstrom")))
        .noneMatch(line -> line.matches(".*\\b(stable|stale|lost)\\b.*"));
  }

  @Test
  void a_crash_is_told_after_the_attempts_that_came_before_it() throws Exception {
    assertThat(run("simulate 3c --challenge crash --seed 903462 --no-report").output())
        .containsSubsequence(
            "was asked", "stopped all 66 messages", "crashed at 5.130 s", "At the end")
        .contains("  operations ");
  }

  @Test
  void the_results_keep_the_numbers_of_messages_that_the_terminal_drops() throws Exception {
    String command = "simulate 3b --challenge 3c --seed 1 --no-report";

    assertThat(run(command).output()).doesNotContain("(message", "operations");
    assertThat(run(command + " --json").output())
        .contains("(messages 42, 43, 44, 45, type broadcast)");
  }

  @Test
  void a_pass_explains_nothing() throws Exception {
    assertThat(run("simulate 3c --seed 1 --no-report").output())
        .doesNotContain("  why ", "  value ", "  next ");
  }

  @Tag("slow")
  @Test
  void only_a_missed_target_for_delays_explains_the_slowest_value() throws Exception {
    assertThat(run("simulate ~/mistakes/3e-slow-tree --challenge 3e --seed 1 --no-report").output())
        .contains("delay is", "still did not show it");
    assertThat(run("simulate 3c-origin --challenge 3e --seed 1 --no-report").output())
        .contains("messages per operation, but")
        .doesNotContain("  value ");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "3b --nemesis partition --nemesis-interval 2",
        "3c-origin --challenge crash --rate 20"
      })
  void the_next_command_repeats_the_run_even_if_its_seed_was_random(String arguments)
      throws Exception {
    List<String> first = run("simulate " + arguments + " --no-report").output().lines().toList();
    String next = first.get(first.size() - 2).strip();

    List<String> again = run(next.substring(next.indexOf(' ') + 1)).output().lines().toList();

    assertThat(again)
        .startsWith(first.get(0), first.get(1))
        .anyMatch(line -> line.startsWith("Smallest case"));
  }

  private static String wrapped(String line) {
    return line.startsWith("  ") && line.length() > INDENT.length()
        ? line.substring(0, INDENT.length())
            + Lines.wrapped(line.substring(INDENT.length()), INDENT.length(), 80)
        : Lines.wrapped(line, 0, 80);
  }

  private CommandRun run(String command) throws Exception {
    String docs = Part.HOME.resolve("docs").toString();
    return CommandRun.of(
        directory,
        List.of(command.split(" ", -1)).stream()
            .map(it -> it.replace("~", docs))
            .toArray(String[]::new));
  }
}
