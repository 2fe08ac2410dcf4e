package glomers.workbench.cli;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code simulate --exhaustive} as a user sees it. The program is the relay node. */
@Tag("golden")
class ExhaustiveFlagsTest {
  @TempDir private Path directory;

  @Test
  void a_win_is_printed_as_its_game_with_the_commands_that_repeat_it() throws Exception {
    CommandLineRun run = simulate("--exhaustive", "--node-count", "2", "--topology", "line");
    assertGolden("win", run.out().replaceAll("(?m)^ +took .*\n", ""));
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void json_is_the_same_to_the_byte_each_time() throws Exception {
    String[] words = {"--exhaustive", "--cuts", "0", "--max-moves", "4", "--json"};
    CommandLineRun run = simulate(words);
    assertThat(run.out()).startsWith("{\n  \"valid?\" : true,").contains("\"covered\" : 4,");
    assertThat(run.status()).isZero();
    assertThat(simulate(words).out()).isEqualTo(run.out());
  }

  @Test
  void a_bound_that_is_hit_leaves_the_verdict_unknown() throws Exception {
    CommandLineRun run = simulate("--exhaustive", "--cuts", "0", "--max-states", "3");
    assertThat(run.out()).contains("  unfinished    The search exceeded 3 states.\n");
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void a_search_without_a_win_says_what_it_has_covered() throws Exception {
    CommandLineRun run =
        simulate("--exhaustive", "--cuts", "0", "--timers", "1", "--max-moves", "3");
    assertGolden("no-win", run.out().replaceAll("(?m)^ +took .*\n", ""));
  }

  @Test
  void nodes_crash_only_in_the_challenge_crash() throws Exception {
    assertThat(simulate("--exhaustive", "--cuts", "0", "--challenge", "crash").out())
        .contains("with crashes", "give n0; crash n0; end");
  }

  @ParameterizedTest
  @CsvSource({"3a, 'on 1 node, ', 0", "3b, 'no cuts or drops', 0", "3c, 'on 3 nodes', 1"})
  void an_explicit_challenge_limits_the_nodes_and_the_cuts(
      String challenge, String title, int status) throws Exception {
    CommandLineRun run = simulate("--exhaustive", "--max-moves", "4", "--challenge", challenge);

    assertThat(run.out()).contains(title);
    assertThat(run.status()).isEqualTo(status);
  }

  private CommandLineRun simulate(String... flags) throws Exception {
    List<String> words = new ArrayList<>(List.of("simulate", "relay"));
    words.addAll(List.of(flags));
    return CommandLineRun.of(directory, words.toArray(String[]::new));
  }
}
