package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A run is valid only if every node has every value, whichever command judges it. */
class MissingValuesTest {
  private static final JsonMapper JSON = new JsonMapper();

  /** Seven values are missing, but the node that is read last has them all. */
  private static final String LUCKY = "simulate 3b --challenge 3c --seed 283 --no-report";

  @TempDir private Path directory;

  @Test
  void a_run_that_maelstrom_would_pass_by_luck_is_invalid_and_says_so() throws Exception {
    CommandRun run = run(LUCKY);

    assertThat(run.status()).isEqualTo(1);
    assertThat(run.output())
        .contains("Maelstrom     would have passed this run")
        .doesNotContain("ten seconds to recover");
    JsonNode results = JSON.readTree(stored("results.json"));
    assertThat(results.get("missing-count").asInt()).isEqualTo(7);
    assertThat(results.at("/workload/valid?").asBoolean()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"1..1, 35", "283..283, 7"})
  void a_sweep_counts_missing_values_even_if_none_is_lost(String seeds, int missing)
      throws Exception {
    assertThat(run("simulate 3b --challenge 3c --no-report --seeds " + seeds).output())
        .containsPattern("invalid: " + missing + " of \\d+ values missing");
  }

  @Test
  @Tag("slow")
  void an_aborted_run_has_no_latency_and_no_missing_values_except_in_json() throws Exception {
    LearnerProgram.STORMS_LATER.writeTo(directory);
    String compare = "compare mine 3b --challenge 3b --no-report";

    assertThat(run(compare).output()).containsPattern("mine +invalid +- +[0-9.]+ +[0-9.]+ +- +- ");
    assertThat(run(compare + " --seeds 1").output())
        .containsPattern("mine +0 of 1 +[0-9.]+ +[0-9]+ +- +-\n");
    assertThat(run(compare + " --seeds 1 --json").output())
        .contains("\"node\":\"mine\",\"missing-count\":0,\"half-ms\":0,\"all-ms\":0");
  }

  @Test
  void nodes_that_may_still_send_are_not_said_to_need_more_time() throws Exception {
    LearnerProgram.SKIPS_N1.writeTo(directory);

    assertThat(run("simulate mine --challenge 3b --seed 1 --no-report").output())
        .contains("Maelstrom     would have passed")
        .doesNotContain("perhaps");
  }

  @Test
  void a_value_that_nobody_broadcast_is_not_missing_on_the_other_nodes() throws Exception {
    LearnerProgram.INVENTS_ON_N1.writeTo(directory);

    CommandRun run = run("simulate mine --challenge 3b --seed 1 --no-report");

    assertThat(run.output()).contains("unexpected-value").doesNotContain("not-everywhere");
    assertThat(run.status()).isOne();
  }

  @Test
  @Tag("slow")
  void unanswered_final_reads_are_named_instead_of_the_values_that_seem_lost() throws Exception {
    String source =
        Files.readString(
            Path.of("../../part-3c/src/main/java/glomers/part3c/FaultTolerantBroadcast.java"));
    String reply = "node.reply(request, new ReadOk(";
    Files.writeString(
        Files.createDirectory(directory.resolve("mine")).resolve("FaultTolerantBroadcast.java"),
        source.replace("glomers.part3c", "mine").replace(reply, "if (copy.size() < 5) " + reply));
    String flags = " --challenge 3c --seed 1 --no-report";
    String cause = "n0's final read timed out";

    assertThat(run("simulate mine --brief --shrink" + flags).output())
        .containsSubsequence(cause, "rate-not-reached", "failure (missing values")
        .doesNotContain("raise --concurrency");
    assertThat(run("analyze store/latest --no-report").output()).contains(cause);
    assertThat(run("compare mine 3c-origin" + flags).output())
        .contains(cause)
        .doesNotContain("partition 1");
  }

  @Test
  void a_missing_value_stays_the_only_failure_to_shrink() throws Exception {
    assertThat(
            run("simulate 3a --node-count 2 --time-limit 2 --seed 1 --shrink --no-report").output())
        .contains("with the same failure (missing values), after")
        .doesNotContainPattern("would have passed");
  }

  @Test
  void a_comparison_counts_missing_values_and_gives_them_no_latency() throws Exception {
    assertThat(run("compare 3a 3b --challenge 3c --no-report").output())
        .containsPattern("3a +invalid +97 +0.0 +0.0 +for ever ")
        .containsPattern("3b +invalid +35 +1.8 +4.0 +for ever ")
        .contains("35 values are missing: partition 1 kept value 1 from n0, n1, n3, n4");
  }

  @Test
  void a_run_and_its_analysis_begin_their_values_with_the_same_figure() throws Exception {
    String row = "but 35 of 97 are missing.\n";
    assertThat(run("simulate 3b --challenge 3c --seed 1 --no-report").output()).contains(row);
    assertThat(run("analyze store/latest --no-report").output()).contains(row);
  }

  @Test
  @Tag("slow")
  void slow_gossip_counts_in_3d_only_if_that_challenge_is_chosen() throws Exception {
    LearnerProgram.SLOW_GOSSIP.writeTo(directory);
    Path source = directory.resolve("mine/Mine.java");
    Files.writeString(source, Files.readString(source).replace("ofMillis(1500)", "ofMillis(2100)"));

    CommandRun run = run("compare mine 3a --no-report");

    assertThat(run.output())
        .contains("mine is missing values in \"25 nodes, no faults\"", "3 of 3 runs valid");
    assertThat(run.status()).isZero();
    assertThat(run("compare mine 3a --challenge 3d --no-report").status()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void missing_values_count_in_the_other_challenges() throws Exception {
    LearnerProgram.SKIPS_N1.writeTo(directory);

    assertThat(run("compare mine 3a --no-report").output())
        .containsIgnoringWhitespaces(
            "(not valid: mine in 3b, mine in 3c, mine in \"25 nodes, no faults\")",
            "checker would have passed mine in challenge 3b");
  }

  @ParameterizedTest
  @CsvSource({
    "3c --nemesis crash, 1, 'not-everywhere, on n0, n2'",
    "3c --node-count 1, 2, vacuous",
    "3a --repeat-values --strict, 1, duplicate-in-read"
  })
  void analyze_repeats_the_stored_verdict_and_its_reason(String flags, int status, String reason)
      throws Exception {
    assertThat(run("simulate " + flags + " --seed 1 --no-report").status()).isEqualTo(status);

    for (String strict : List.of("", " --strict")) {
      CommandRun run = run("analyze store/latest --no-report" + strict);
      assertThat(run.status()).isEqualTo(status);
      assertThat(run.output()).containsOnlyOnce(reason);
    }
  }

  @Test
  void strict_overrules_a_stored_valid_verdict() throws Exception {
    LearnerProgram.THROWS_IN_TIMER.writeTo(directory); // only the results show the exception
    run("simulate mine --challenge 3b --seed 1 --no-report");

    assertThat(run("analyze store/latest --no-report").status()).isZero();
    assertThat(run("analyze store/latest --no-report --strict").status()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"count", "attempt-count", "stale-count", "valid?"}) // the last damages the file
  void results_that_do_not_fit_the_history_leave_the_verdict_unknown(String key) throws Exception {
    run(LUCKY);
    Path results = stored("results.json");
    Files.writeString(
        results, Files.readString(results).replace('"' + key + "\" : ", '"' + key + "\" : 1"));

    assertThat(run("analyze store/latest --no-report").status()).isEqualTo(2);
  }

  @Test
  @Tag("slow")
  void skipping_the_storm_does_not_solve_a_challenge_whose_runs_it_aborts() throws Exception {
    LearnerProgram.STORM.writeTo(directory);

    assertThat(run("learn mine --challenge 3b --skip storm --once").output())
        .contains("fails   solves challenge 3b", "(message-storm)");
  }

  private Path stored(String file) {
    return directory.resolve("store/latest").resolve(file);
  }

  private CommandRun run(String command) throws Exception {
    return CommandRun.of(directory, command.split(" ", -1));
  }
}
