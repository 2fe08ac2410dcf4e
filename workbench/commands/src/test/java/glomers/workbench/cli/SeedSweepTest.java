package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The program is a relay without acknowledgements, which often fails in a partition. */
class SeedSweepTest {
  private static final List<String> CUT =
      List.of("--topology", "total", "--time-limit", "10", "--nemesis", "partition");

  @TempDir private Path directory;

  /** It would take days to the end. */
  @Tag("slow")
  @Test
  @Timeout(value = 2, unit = TimeUnit.MINUTES)
  void it_ends_when_nobody_reads_its_lines_any_more() throws Exception {
    Process sweep =
        CommandLineRun.process(
                directory,
                Map.of(),
                List.of(),
                "simulate",
                "relay",
                "--seeds",
                "99999999",
                "--json")
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    try (BufferedReader lines = sweep.inputReader()) {
      assertThat(lines.readLine()).startsWith("{\"seed\":0,");
    }
    assertThat(sweep.waitFor()).isLessThan(255);
  }

  @Test
  void a_sweep_without_failures_exits_with_0_and_stores_nothing() throws Exception {
    CommandLineRun run = simulate("relay", "--topology", "total", "--seeds", "5");
    assertThat(run.out())
        .contains("seeds 0 to 4\n")
        .contains("All 5 runs are valid.\n")
        .doesNotContain("next")
        .endsWith("Everything looks good! ヽ(‘ー`)ノ\n");
    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isZero();
    assertThat(directory.resolve("store")).doesNotExist();
  }

  @Test
  void every_failing_seed_is_named_and_the_command_that_repeats_the_first_fails() throws Exception {
    CommandLineRun run = cut("--seeds", "5..10");
    assertThat(run.out())
        .contains("4 of 6 are invalid (seeds 5..6, 9..10).\n")
        .contains("seed 5        invalid: ");
    assertThat(run.status()).isEqualTo(1);
    String command =
        run.out().lines().filter(line -> line.contains("./glomers ")).findFirst().get();
    String[] words = command.substring(command.indexOf("simulate ") + 9).split(" ");
    assertThat(words).endsWith("--seed", "5");
    CommandLineRun again = simulate(words);
    assertThat(again.status()).isEqualTo(1);
    assertThat(again.out()).containsPattern("stale\\), [1-9]\\d* lost, ");
  }

  @Test
  void shards_as_json_one_after_the_other_are_the_whole_as_json() throws Exception {
    String whole = cut("--seeds", "5..9", "--json").out();
    StringBuilder shards = new StringBuilder();
    for (String shard : List.of("0/3", "1/3", "2/3")) {
      shards.append(cut("--seeds", "5..9", "--shard", shard, "--json").out());
    }
    assertThat(shards).hasToString(whole);
    List<JsonNode> lines = whole.lines().map(new JsonMapper()::readTree).toList();
    assertThat(lines)
        .extracting(line -> line.get("seed").intValue())
        .containsExactly(5, 6, 7, 8, 9);
    assertThat(lines)
        .extracting(line -> line.get("valid?").booleanValue())
        .containsExactly(false, false, true, true, false);
    assertThat(lines)
        .allMatch(line -> line.has("command") == (line.get("lost-count").intValue() > 0))
        .last()
        .satisfies(line -> assertThat(line.get("command").stringValue()).endsWith("--seed 9"));
  }

  @Test
  void runs_that_prove_nothing_make_the_sweep_unknown_unless_one_is_invalid() throws Exception {
    CommandLineRun run =
        simulate("relay", "--node-count", "1", "--nemesis", "partition", "--seeds", "2");
    assertThat(run.out())
        .contains("2 of 2 are unknown")
        .contains(
            "unknown (finding: vacuous). With this seed, no fault affected a message. This does not"
                + " mean that the program has a bug");
    assertThat(run.status()).isEqualTo(2);
  }

  private CommandLineRun cut(String... flags) throws Exception {
    List<String> words = new ArrayList<>(List.of("relay"));
    words.addAll(CUT);
    words.addAll(List.of(flags));
    return simulate(words.toArray(String[]::new));
  }

  private CommandLineRun simulate(String... words) throws Exception {
    List<String> all = new ArrayList<>(List.of("simulate"));
    all.addAll(List.of(words));
    return CommandLineRun.of(directory, all.toArray(String[]::new));
  }
}
