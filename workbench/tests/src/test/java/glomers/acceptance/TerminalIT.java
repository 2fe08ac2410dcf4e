package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the screen shows when a person uses the launcher in a terminal of 60 columns. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD) // several of these commands keep all processors busy
class TerminalIT {
  private static final String PROMPT = "\n\\d+>\\z";

  @TempDir Path directory;
  @AutoClose Tmux terminal;

  @BeforeEach
  void open_a_terminal() throws Exception {
    terminal = new Tmux(directory, 60);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          test 3a --time-limit 600             | running       | Stopped: no verdict.
          compare --real                       | running       | Stopped: no verdict.
          simulate 3c --seeds 10000000         | 0% .* left    | Stopped: no verdict.
          simulate 3c --exhaustive --max-moves 9 | exhaustively | glomers: stopped
          bench 3a                             | round         | glomers: stopped
          simulate 3a --time-limit 86400 --rate 50 | simulating second | Stopped: no verdict.
          """)
  void ctrl_c_ends_a_command_with_a_bar_as_it_does_without_a_terminal(
      String command, String bar, String lastLine) throws Exception {
    Path temporary = Files.createDirectory(directory.resolve("tmp"));
    terminal.send("JDK_JAVA_OPTIONS=-Djava.io.tmpdir=$PWD/tmp glomers " + command, "Enter");
    terminal.await(bar);

    terminal.send("C-c");

    assertThat(terminal.await(PROMPT))
        .endsWith("\n" + lastLine + "\n130>")
        .doesNotContain("^C", "% [", "exhaustively", "so far", "Verdict for");
    assertThat(temporary).isEmptyDirectory();
  }

  /** Without its compilers, a JVM needs seconds for each phase of a small run. */
  @Test
  void a_slow_explanation_is_shown_and_ctrl_c_keeps_the_records() throws Exception {
    terminal.send(
        "JDK_JAVA_OPTIONS=-Xint glomers simulate 3c --latency 100 --rate 100 --time-limit 10",
        "Enter");
    terminal.await("explaining \\(\\d+ s so far\\)");

    terminal.send("C-c");

    assertThat(terminal.await(PROMPT).replace("\n", ""))
        .contains("glomers: stopped. The history and the messages are in store/simulated-3c/")
        .doesNotContain("so far");
    try (Stream<Path> runs = Files.list(directory.resolve("store/simulated-3c"))) {
      Path run = runs.findFirst().orElseThrow();
      assertThat(run.resolve("history.jsonl")).content().endsWith("}\n");
      assertThat(run.resolve("messages.jsonl")).content().endsWith("}\n");
    }
  }

  @Test
  void a_narrowed_window_leaves_no_piece_of_the_bar() throws Exception {
    terminal.send("glomers test 3a --time-limit 4 --seed 1 --brief", "Enter");
    terminal.await("running");

    terminal.run("resize-window", "-x", "30");

    assertThat(terminal.await(PROMPT)).doesNotContain("% [", "running");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " | while read -r l; do echo ${l%%,*}; done"})
  void json_lines_are_not_mixed_with_a_bar(String pipe) throws Exception {
    terminal.send("glomers simulate 3a --seeds 20 --json" + pipe, "Enter");

    assertThat(terminal.await(PROMPT).lines())
        .noneMatch(line -> line.contains(" failed"))
        .filteredOn(line -> line.startsWith("{\"seed\""))
        .hasSize(20);
  }

  @Test
  void a_bar_in_the_top_row_leaves_nothing_in_the_history() throws Exception {
    terminal.send("clear; glomers simulate 3a --seeds 20 >out; echo", "Enter");

    assertThat(terminal.await(PROMPT)).doesNotContain("% [");
  }

  @Test
  void each_step_takes_one_line() throws Exception {
    assertThat(learn()).containsPattern("5 steps\n(  passes  .*\n){5}\\[").doesNotContain("trying");
  }

  @ParameterizedTest
  @ValueSource(strings = {"q", "C-c"})
  void quitting_during_a_step_leaves_a_clean_prompt(String key) throws Exception {
    Executables.make(
        Files.writeString(
            directory.resolve("silent"), "#!/bin/sh\nwhile read -r line; do :; done\n"));
    terminal.send("glomers learn ./silent --challenge 3a; echo status $?", "Enter");
    terminal.await("trying");

    terminal.send(key);

    assertThat(terminal.await(PROMPT))
        .endsWith("\nstatus " + (key.equals("q") ? 1 : 130) + "\n0>")
        .doesNotContain("trying");
  }

  @Test
  void keys_need_no_enter_after_ctrl_z_and_fg() throws Exception {
    learn();
    terminal.send("C-z");
    terminal.await(PROMPT);
    terminal.send("fg", "Enter");
    terminal.await("> fg\nglomers");

    terminal.send("h");

    terminal.await("There is no hint");
    quit();
  }

  @Test
  void an_arrow_is_not_a_key_but_declines_the_solution() throws Exception {
    learn();
    terminal.send("d");
    terminal.await("Show it");

    terminal.send("Left");

    terminal.await("Not shown.*keys: ");
    terminal.type("");
    assertThat(quit()).containsOnlyOnce("Show it?");
  }

  @Test
  void a_pasted_command_presses_no_key() throws Exception {
    learn();

    terminal.send("./glomers manual part-3a", "Enter");
    terminal.await("(keys: .*){2}");
    terminal.send("nano my-3a/pom.xml", "Enter");
    terminal.await("(keys: .*){3}");

    assertThat(quit()).containsOnlyOnce("press q");
    assertThat(directory.resolve("my-3b")).doesNotExist();
  }

  @Test
  void a_typed_command_presses_no_key() throws Exception {
    learn();

    terminal.type("./glomers manual part-3a");

    terminal.await("(keys: .*){2}");
    assertThat(quit()).containsOnlyOnce("press q");
    assertThat(directory.resolve("my-3b")).doesNotExist();
  }

  /** Starts to watch a project that passes all steps, and returns the screen. */
  private String learn() throws Exception {
    assertThat(CommandRun.of(directory, "new", "3a", "my-3a", "--from", "3a").status()).isZero();
    terminal.send("glomers learn my-3a", "Enter");
    return terminal.await("keys: .*quit");
  }

  private String quit() throws Exception {
    terminal.send("q");
    return terminal.await(PROMPT);
  }
}
