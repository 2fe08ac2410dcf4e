package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.console.UserException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program is the relay node of Maelstrom's guide, which the tests register as a service. */
class SimulateCommandTest {
  @TempDir private Path directory;

  @Test
  void shrink_prints_a_narrative_and_stores_a_file_that_fails_again() throws Exception {
    CommandLineRun run =
        simulate("relay", "--challenge", "3c", "--topology", "total", "--seed", "2", "--shrink");
    assertThat(run.err()).isEmpty();
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.out())
        .contains("Smallest case with the same failure (missing values)")
        .contains("2 nodes, 1 broadcast, 1 fault")
        .containsPattern("to run it: \\./glomers simulate relay --scenario store/\\S+/shrunk.json");
    Path shrunk = directory.resolve("store/latest/shrunk.json").toRealPath();
    CommandLineRun again = simulate("--scenario", shrunk.toString());
    assertThat(again.status()).isEqualTo(1);
    assertThat(again.out())
        .startsWith("relay: 2 nodes, 0.1 s, 1 scheduled operation, 1 scheduled fault, seed 0\n")
        .contains("at the end    n0 shows [100], n1 shows []\n")
        .contains(
            "  ./glomers simulate relay --scenario "
                + directory.toRealPath().relativize(shrunk)
                + " --seed 0 ");
  }

  @Test
  void a_value_that_is_in_flight_at_the_last_reads_is_late_and_still_fails() throws Exception {
    CommandLineRun run =
        simulate("relay", "--node-count=2", "--time-limit=5", "--latency=20000", "--seed=1");
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.out()).contains("The value is just late");
  }

  @Test
  void a_test_that_passes_has_nothing_to_shrink() throws Exception {
    CommandLineRun run = simulate("relay", "--seed", "1", "--shrink");
    assertThat(run.status()).isZero();
    assertThat(run.out()).endsWith("Nothing to shrink: the test did not fail.\n");
    assertThat(directory.resolve("store/latest/shrunk.json")).doesNotExist();
  }

  @Test
  void flags_replace_what_the_file_says() throws Exception {
    Files.writeString(
        directory.resolve("s.json"), "{\"program\": \"relay\", \"rate\": 3, \"seed\": 4}");
    CommandLineRun run =
        simulate("--scenario", "s.json", "--seed", "9", "--nemesis", "slow", "--node-count=2");
    assertThat(run.out())
        .startsWith("relay: 2 nodes, 10 s, rate 3, slow every 10 s or so, seed 9\n");
    assertThat(directory.resolve("store/latest/results.json"))
        .content()
        .contains("simulate relay --scenario ", "s.json --seed 9 --nemesis slow --node-count 2\"");
  }

  @Test
  void each_seed_runs_the_schedule_of_the_file_and_the_command_names_the_file() throws Exception {
    Files.writeString(
        directory.resolve("s.json"),
        """
        {"program": "relay", "node-count": 2, "operations": [
          {"at": "0 s", "node": "n0", "broadcast": 0}, {"at": "0 s", "node": "n1", "read": true}],
         "faults": [{"fault": "partition", "from": "0 s", "to": "0.1 s", "cut": ["n0 -> n1"]}]}
        """);
    CommandLineRun run = simulate("--scenario", "s.json", "--latency", "1", "--seeds", "3..5");
    assertThat(run.out())
        .startsWith(
            "relay: 2 nodes, 0.1 s, 2 scheduled operations, latency 1 ms, 1 scheduled fault,")
        .contains("3 of 3 are invalid")
        .contains("seed 3        invalid: 1 of 1 values missing")
        .contains("\n  ./glomers simulate relay --scenario s.json --latency 1 --seed 3\n");
  }

  @Test
  void a_flag_beside_a_file_that_can_not_take_effect_is_a_bad_argument() throws Exception {
    Files.writeString(directory.resolve("s.json"), "{\"program\": \"relay\", \"operations\": []}");
    CommandLineRun run = simulate("--scenario", "s.json", "--rate", "3");
    assertThat(run.err())
        .startsWith("glomers: --rate would have no effect: the scenario lists its own operations")
        .hasLineCount(2);
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  @Test
  void a_bad_file_is_a_bad_argument_and_the_error_says_what_is_wrong() throws Exception {
    Files.writeString(directory.resolve("s.json"), "{\"seed\": \"x\"}");
    CommandLineRun run = simulate("relay", "--scenario", "s.json");
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
    assertThat(run.err())
        .startsWith("glomers: s.json: \"seed\" is \"x\"; expected a whole number\n")
        .doesNotContain("Exception");
  }

  @Test
  void the_program_under_test_must_be_named() throws Exception {
    Files.writeString(directory.resolve("s.json"), "{}");
    CommandLineRun run = simulate("--scenario", "s.json");
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
    assertThat(run.err()).contains("specify a program to test");
    assertThat(simulate("nobody").err())
        .contains("there is no program 'nobody'")
        .contains("3c-batch");
  }

  @Test
  void a_sum_of_affected_nodes_says_that_it_counts_nodes_again() throws Exception {
    String flags = "relay --seed 1 --time-limit 20 --nemesis partition,crash,blackout";
    simulate(flags.split(" "));
    assertThat(directory.resolve("store/latest/report.html"))
        .content()
        .containsPattern("2 in total, affecting \\d+ messages\"")
        .contains("1 in total, affecting 2 nodes\"")
        .contains("2 in total, affecting 10 nodes (counting a node once per fault)");
  }

  private CommandLineRun simulate(String... words) throws Exception {
    String[] all = new String[words.length + 1];
    all[0] = "simulate";
    System.arraycopy(words, 0, all, 1, words.length);
    return CommandLineRun.of(directory, all);
  }
}
