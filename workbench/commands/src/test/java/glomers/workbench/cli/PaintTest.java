package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.console.Paint;
import glomers.workbench.run.TargetsResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

/** Output is in colour only on a terminal, and only if the user wants it. */
class PaintTest {
  @Test
  void a_target_in_doubt_is_not_cheered() {
    assertThat(
            new Paint(Ansi.OFF)
                .lastLine(
                    Verdict.VALID,
                    new TargetsResult(TargetsResult.Status.IN_DOUBT, List.of(), List.of(), false)
                        .verdict()))
        .isEqualTo("Valid, but the machine was too busy to judge the targets.");
  }

  private static final String TERMINAL = "-Dglomers.stdout.terminal=true";

  @TempDir private Path directory;

  @Tag("slow")
  @Test
  void on_a_terminal_the_verdict_and_the_names_of_findings_are_in_colour() throws Exception {
    String out = simulate(List.of(TERMINAL), Map.of("TERM", "xterm"), "--nemesis=loss");
    assertThat(out)
        .contains("\n  \u001b[31mwhy\u001b[0m ")
        .contains("\n  \u001b[31mfinding\u001b[0m ")
        .containsPattern("\u001b\\[31m\u001b\\[1mAnalysis invalid!.*\u001b\\[0m\n$");
    assertThat(simulate(List.of(TERMINAL), Map.of("TERM", "xterm")))
        .containsPattern("\u001b\\[32m\u001b\\[1mEverything looks good!");
  }

  @Tag("slow")
  @Test
  void there_is_no_colour_in_a_file_with_no_color_or_in_json() throws Exception {
    assertThat(simulate(List.of(), Map.of("TERM", "xterm"))).doesNotContain("\u001b");
    assertThat(simulate(List.of(TERMINAL), Map.of("TERM", "xterm", "NO_COLOR", "1")))
        .doesNotContain("\u001b");
    assertThat(simulate(List.of(TERMINAL), Map.of("TERM", "dumb"))).doesNotContain("\u001b");
    assertThat(simulate(List.of(TERMINAL), Map.of("TERM", "xterm"), "--json"))
        .doesNotContain("\u001b");
    assertThat(Files.readString(directory.resolve("store/latest/results.json")))
        .doesNotContain("\u001b");
  }

  @Test
  void a_name_that_is_wider_than_its_column_is_in_colour() {
    Paint paint = new Paint(Ansi.ON);
    assertThat(paint.block("  never-ok-read\n", Verdict.INVALID, List.of("never-ok-read")))
        .isEqualTo("  \u001b[31mnever-ok-read\u001b[0m\n");
  }

  @Test
  void nothing_is_red_in_a_valid_run_and_no_example_in_any() {
    Paint paint = new Paint(Ansi.ON);
    String valid = "  why           n0 was slow\n  exception     n0 threw one\n";
    assertThat(paint.block(valid, Verdict.VALID, List.of("exception"))).isEqualTo(valid);
    String invalid = "  value 7       n0 was asked to broadcast it.\n";
    assertThat(paint.block(invalid, Verdict.INVALID, List.of())).isEqualTo(invalid);
  }

  private String simulate(List<String> options, Map<String, String> environment, String... flags)
      throws Exception {
    String[] words = {"simulate", "relay", "--seed=3", "--topology=line", "--time-limit=5"};
    String[] all = new String[words.length + flags.length];
    System.arraycopy(words, 0, all, 0, words.length);
    System.arraycopy(flags, 0, all, words.length, flags.length);
    return CommandLineRun.ofProcess(directory, environment, options, all).out();
  }
}
