package glomers.workbench.cli;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("golden")
class BriefFlagTest {
  @TempDir private Path directory;

  @Test
  void brief_results_say_what_was_lost_and_why() throws Exception {
    CommandLineRun run = simulate("--seed", "2", "--brief");
    assertGolden("lost", run.out());
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void brief_results_say_why_a_node_lacks_a_value_that_is_not_lost() throws Exception {
    CommandLineRun run =
        CommandLineRun.of(
            directory,
            "simulate",
            "relay",
            "--nemesis",
            "crash",
            "--time-limit",
            "20",
            "--rate",
            "10",
            "--topology",
            "total",
            "--seed",
            "3",
            "--brief");
    assertGolden("missing", run.out());
  }

  @Test
  void if_values_are_missing_the_counts_and_delays_are_omitted_or_called_maelstroms()
      throws Exception {
    assertThat(simulate("--seed", "2", "--brief").out())
        .contains("20 of 27 are missing")
        .doesNotContain("stable", "delay");
    assertThat(simulate("--seed", "2").out())
        .containsPattern("\n  Maelstrom .* stable")
        .doesNotContain("delay");
  }

  @Test
  void a_brief_verdict_that_is_not_valid_has_its_reason() throws Exception {
    CommandLineRun run = simulate("--brief", "--rate", "0.1", "--time-limit", "1", "--seed", "3");
    assertThat(run.out())
        .contains("The verdict is unknown: ", "nothing-stable no client broadcast a value");
    assertThat(run.status()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--json", "--seeds=2"})
  void a_flag_with_results_of_its_own_is_refused_beside_it(String flag) throws Exception {
    CommandLineRun run = simulate("--brief", flag);
    assertThat(run.err())
        .startsWith("glomers: --brief would have no effect: " + flag.split("=", -1)[0]);
    assertThat(run.status()).isEqualTo(254);
  }

  private CommandLineRun simulate(String... flags) throws Exception {
    return CommandLineRun.of(
        directory,
        Stream.concat(
                Stream.of("simulate", "relay", "--nemesis", "partition", "--topology", "total"),
                Arrays.stream(flags))
            .toArray(String[]::new));
  }
}
