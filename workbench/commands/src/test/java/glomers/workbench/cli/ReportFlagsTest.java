package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import glomers.workbench.console.WebBrowser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program is a relay without acknowledgements, which often fails in a partition. */
class ReportFlagsTest {
  @TempDir private Path directory;

  @Test
  void a_run_prints_where_its_page_is() throws Exception {
    CommandLineRun run = simulate("--seed", "1");
    assertThat(pages()).hasSize(1);
    assertThat(run.out()).contains("  report        " + pages().get(0) + "\n");
  }

  @Test
  void without_a_report_there_is_no_page() throws Exception {
    CommandLineRun run = simulate("--seed", "1", "--no-report");
    assertThat(run.out()).contains("stored in").doesNotContain("report  ");
    assertThat(pages()).isEmpty();
  }

  @Test
  void one_seed_has_one_page_byte_for_byte() throws Exception {
    simulate("--seed", "1", "--nemesis", "partition");
    simulate("--seed", "1", "--nemesis", "partition");
    assertThat(pages()).hasSize(2);
    assertThat(directory.resolve(pages().get(0)))
        .hasSameBinaryContentAs(directory.resolve(pages().get(1)));
  }

  @Test
  void a_sweep_has_a_page_of_the_first_seed_that_fails() throws Exception {
    CommandLineRun run = simulate("--topology", "total", "--nemesis", "partition", "--seeds", "20");
    assertThat(run.status()).isEqualTo(1);
    String line = run.out().lines().filter(text -> text.contains("  seed ")).findFirst().get();
    String seed = line.strip().split(" +")[1];
    assertThat(pages()).hasSize(1);
    assertThat(run.out())
        .contains("  report        " + pages().get(0) + " shows seed " + seed + "\n");
    assertThat(Files.readString(directory.resolve(pages().get(0))))
        .contains("\"seed\":" + seed + ",");
  }

  @Tag("slow")
  @Test
  void the_page_is_opened_in_the_browser() throws Exception {
    Path pipe = CommandLineRun.pipeIn(directory);
    Path browser =
        CommandLineRun.script(directory.resolve("browser"), "echo \"$1\" > '" + pipe + "'\n");
    open(browser.toString());
    assertThat(Path.of(Files.readString(pipe).strip()))
        .isEqualTo(directory.resolve(pages().get(0)));
  }

  @Tag("slow")
  @Test
  void a_browser_that_is_not_there_is_named_and_the_run_stands() throws Exception {
    CommandLineRun run = open("no-such");
    assertThat(run.status()).isZero();
    assertThat(run.err()).contains("can't run 'no-such'").contains(pages().get(0));
  }

  @Tag("slow")
  @Test
  void a_browser_that_fails_at_once_is_named() throws Exception {
    assertThat(open("false").err()).contains("'false' exited with status 1", pages().get(0));
  }

  @Tag("slow")
  @Test
  void the_browser_may_have_arguments_and_its_path_may_have_spaces() throws Exception {
    Path pipe = CommandLineRun.pipeIn(directory);
    Path browser =
        CommandLineRun.script(directory.resolve("my browser"), "echo $# > '" + pipe + "'\n");
    assertThat(open(browser.toString()).err()).isEmpty();
    assertThat(Files.readString(pipe)).isEqualTo("1\n");
    assertThat(open("'" + browser + "' --new-window").err()).isEmpty();
    assertThat(Files.readString(pipe)).isEqualTo("2\n");
    assertThat(open("no-such:false:'" + browser + "' -a %s -b:false").err()).isEmpty();
    assertThat(Files.readString(pipe)).isEqualTo("3\n");
  }

  @Tag("slow")
  @Test
  void the_page_replaces_a_placeholder_inside_any_quotes() throws Exception {
    Path pipe = CommandLineRun.pipeIn(directory);
    Path browser =
        CommandLineRun.script(directory.resolve("b"), "printf '%s\\n' \"$@\" > '" + pipe + "'\n");
    assertThat(open("'" + browser + "' -=%s '-=%s' \"-=%s\"").err()).isEmpty();
    assertThat(Files.readAllLines(pipe)).hasSize(3).allMatch(it -> it.matches("-=/.*\\.html"));
  }

  @Tag("slow")
  @Test
  void the_browser_is_not_stopped_by_ctrl_c() throws Exception {
    Path pipe = CommandLineRun.pipeIn(directory);
    // A browser may handle the signal itself, so it must be outside the terminal's process group.
    String script =
        "echo $(ps -o pgid= -p $$ -p " + ProcessHandle.current().pid() + ") > '" + pipe + "'\n";
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v setsid && command -v ps").start().waitFor() == 0,
        "no setsid or ps");
    assertThat(open(CommandLineRun.script(directory.resolve("browser"), script).toString()).err())
        .isEmpty();
    assertThat(Files.readString(pipe).strip().split(" ", -1)).hasSize(2).doesNotHaveDuplicates();
  }

  private CommandLineRun simulate(String... more) throws Exception {
    return CommandLineRun.of(directory, arguments(more));
  }

  /** The same with a browser. */
  private CommandLineRun open(String browser) throws Exception {
    return CommandLineRun.ofProcess(
        directory, Map.of(WebBrowser.VARIABLE, browser), arguments("--seed", "1", "--open"));
  }

  private static String[] arguments(String... more) {
    List<String> arguments = new ArrayList<>(List.of("simulate", "relay", "--node-count", "3"));
    arguments.addAll(List.of("--time-limit", "5", "--rate", "10"));
    arguments.addAll(List.of(more));
    return arguments.toArray(String[]::new);
  }

  /** The pages in the store, as paths from the working directory. */
  private List<String> pages() throws IOException {
    Path store = directory.resolve("store");
    if (Files.notExists(store)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(store)) {
      return files
          .filter(file -> file.endsWith("report.html"))
          .map(file -> directory.relativize(file).toString())
          .sorted()
          .toList();
    }
  }
}
