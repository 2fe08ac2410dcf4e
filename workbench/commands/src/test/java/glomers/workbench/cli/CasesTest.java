package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.ProcessTest;
import glomers.workbench.correct.Scripts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Programs that once got a wrong verdict, or one without a reason, run as a user runs them. Checks
 * the output, the exit status, and the memory.
 */
@Tag("slow")
class CasesTest {
  @TempDir private Path directory;

  /** A program, and the flags of its run. */
  private enum Case {
    LINE_RETRY("line_retry.py --challenge 3c --topology line --time-limit 5 --nemesis-interval 2"),
    SYNC_ON_READ("sync_on_read.py --challenge 3b --time-limit 2"),
    SYNC_ON_READ_STRICT("sync_on_read.py --challenge 3b --time-limit 2 --strict"),
    NEEDS_TOPOLOGY("needs_topology.py --challenge 3b --time-limit 1 --concurrency 2"),
    NULL_LIST("null_list.py --challenge 3a --time-limit 1 --strict"),
    BIG_VALUES("big_values.py --challenge 3a --time-limit 2");

    private final String command;

    Case(String command) {
      this.command = command;
    }

    /** A small heap for the test of memory, and the whole final wait for those of quiescence. */
    Map<String, String> environment() {
      return switch (this) {
        case BIG_VALUES -> Map.of("JAVA_TOOL_OPTIONS", "-Xmx64m");
        case SYNC_ON_READ, SYNC_ON_READ_STRICT -> Map.of(ProcessTest.SHORT_WAIT, "false");
        default -> Map.of();
      };
    }
  }

  @Test
  void a_node_that_gossips_when_it_is_read_is_quiet() throws Exception {
    for (Case each : List.of(Case.SYNC_ON_READ, Case.SYNC_ON_READ_STRICT)) {
      CommandLineRun run = of(each);
      assertThat(run.status()).as(run.out()).isZero();
      assertThat(run.out()).containsPattern("quiet +[0-9]+ ms after").doesNotContain("not-quiet");
    }
  }

  @Test
  void what_the_real_maelstrom_accepts_is_valid() throws Exception {
    for (Case each : List.of(Case.NEEDS_TOPOLOGY, Case.NULL_LIST)) {
      CommandLineRun run = of(each);
      assertThat(run.status()).as(run.out()).isZero();
    }
  }

  @Test
  void a_value_that_was_late_over_several_hops_is_found_where_it_was_stuck() throws Exception {
    CommandLineRun run = of(Case.LINE_RETRY);
    assertThat(run.status()).isZero();
    assertThat(Files.readString(directory.resolve("LINE_RETRY/store/latest/results.json")))
        .containsPattern("n[0-4] sent it to n[0-4].*, but partition \\d stopped (it|both|all)")
        .containsPattern(
            "It finally reached n[0-4] by this route: n[0-4] -> |n[0-4] got it at .*, from n[0-4]");
  }

  @Test
  void large_values_take_no_more_memory_than_small_ones() throws Exception {
    CommandLineRun run = of(Case.BIG_VALUES);
    assertThat(run.status()).as(run.err()).isEqualTo(1);
    assertThat(run.out())
        .contains("n0 showed value 16777215, which nobody had broadcast")
        .contains("but not in the read");
  }

  @Test
  void a_full_trace_shows_the_row_that_adds_the_lost_value_to_a_field() throws Exception {
    MaelstromStoreTest.copy(
        Path.of("src/test/resources/cases/ring-alias"), directory.resolve("ring"));
    assertThat(CommandLineRun.of(directory, "learn", "ring", "--challenge", "3c", "--once").out())
        .contains(" 84  missed[n1]: [100] -> [100, 101]", "> 107  missed[n1]: [100, 101] -> []");
  }

  private CommandLineRun of(Case each) throws IOException, InterruptedException {
    Scripts.assumePython();
    Path home = Files.createDirectory(directory.resolve(each.name()));
    List<String> command = new ArrayList<>(List.of(each.command.split(" ")));
    command.set(0, copy(command.get(0), home).toString());
    command.addAll(0, List.of("test", "--seed", "1", "--bin"));
    return CommandLineRun.ofProcess(home, each.environment(), command.toArray(String[]::new));
  }

  /** An executable copy, whose interpreter is the one on PATH. */
  private static Path copy(String program, Path home) throws IOException {
    try (InputStream in = CasesTest.class.getResourceAsStream("/cases/" + program)) {
      String text = new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
      Path copy = CommandLineRun.script(home.resolve(program), "");
      return Files.writeString(copy, text.replaceFirst("#!.*", "#!/usr/bin/env python3"));
    }
  }
}
