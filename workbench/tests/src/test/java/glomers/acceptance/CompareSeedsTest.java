package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code compare --seeds}, and what it shares with {@code simulate --seeds}. */
class CompareSeedsTest {
  private static final JsonMapper JSON = new JsonMapper();

  private static final String LOSS =
      """
      {"node-count": 2, "seed": 5, "operations": [{"at": "0.1 s", "node": "n0", "broadcast": 7}],
       "faults": [{"fault": "loss", "from": "0 s", "to": "1 s", "percent": 50%s}]}
      """;

  @TempDir private Path directory;

  @Test
  void a_row_has_the_medians_of_single_runs() throws Exception {
    List<JsonNode> runs = new ArrayList<>();
    for (int seed = 2; seed <= 5; seed++) {
      run("simulate 3c-origin --seed " + seed);
      runs.add(JSON.readTree(directory.resolve("store/latest/results.json")));
    }
    String row =
        String.format(
            Locale.ROOT,
            "3c origin 4 of 4 %.1f %.0f %.0f ms %.0f ms\n",
            median(
                runs,
                it ->
                    it.at("/net/servers/send-count").asDouble()
                        / it.at("/workload/attempt-count").asInt()),
            median(
                lines("compare 3b 3c-origin --seeds 2..5").stream()
                    .filter(it -> it.get("node").asString().equals("3c origin"))
                    .toList(),
                it -> it.get("bytes-per-value").asDouble()),
            median(runs, it -> it.at("/workload/stable-latencies/0.5").asDouble()),
            median(runs, it -> it.at("/workload/stable-latencies/1").asDouble()));

    String output = run("compare 3b 3c-origin --seeds 2..5").output();

    assertThat(output.replaceAll(" +", " "))
        .contains(row, "3b 0 of 4 4.0 132 for ever for ever\n")
        .containsPattern("to repeat it \\S+ simulate 3b .* --seed 2\n");
    assertThat(output.lines())
        .allMatch(line -> line.length() <= 80 || line.contains("to repeat it"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          compare                             | Challenge 3c     | 3c flood, 3c origin | 0
          compare 3b                          | Challenge 3b     | 3b                  | 0
          compare 3a 3b                       | Challenge 3b     | 3b                  | 0
          compare 3a 3b --node-count 2        | Custom scenario  | all programs        | 1
          compare 3b 3c-origin --challenge 3c | Challenge 3c     | all programs        | 1
          compare mine 3a                     | Challenge 3c     | mine                | 1
          """)
  void the_latest_challenge_decides_the_scenario_and_who_counts(
      String command, String scenario, String counted, int status) throws Exception {
    LearnerProgram.IGNORES_GOSSIP.writeTo(directory);

    CommandRun run = run(command + " --seeds 1");

    assertThat(run.output()).startsWith(scenario).contains("Verdict for " + counted + ":");
    assertThat(run.status()).isEqualTo(status);
  }

  @ParameterizedTest
  @Tag("slow")
  @ValueSource(strings = {"project", "--program project"})
  void a_project_is_judged_in_its_own_challenge_however_it_is_named(String words) throws Exception {
    CommandRun.of(directory, "new", "3b", "project");

    CommandRun run = run("compare " + words + " --seeds 1");

    assertThat(run.output()).startsWith("Challenge 3b").contains("Verdict for project: 0 of 1 run");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  void the_json_lines_of_two_ranges_join_to_those_of_the_whole() throws Exception {
    String compare = "compare 3b 3c-origin --seeds ";
    List<JsonNode> whole = lines(compare + "2");

    assertThat(Stream.concat(lines(compare + "0..0").stream(), lines(compare + "1..1").stream()))
        .isEqualTo(whole);
    assertThat(whole.get(2).toString())
        .contains(
            "\"node\":\"3b\",\"missing-count\":35,\"half-ms\":null,\"all-ms\":null,\"msgs-per-value\":4.0");
    assertThat(whole.get(3).get("all-ms").asInt()).isEqualTo(2628);
  }

  @ParameterizedTest
  @CsvSource({
    "3c-origin, 3c-origin",
    "3c-flood, 3c-flood",
    "3c -- --relay origin, 3c-origin",
    "3c -- --relay=origin, 3c-origin",
    "3c, 3c"
  })
  void the_heading_names_the_variant_and_the_store_does_not(String program, String heading)
      throws Exception {
    for (String seeds : List.of("--seed 1 ", "--seeds 1 ")) {
      String command = "simulate --no-report --time-limit 1 " + seeds + program;
      assertThat(CommandRun.of(directory, command.split(" ", -1)).output())
          .startsWith(heading + ": 5 nodes");
    }
    assertThat(directory.resolve("store/simulated-3c")).isDirectory();
  }

  @Test
  void processes_are_refused() throws Exception {
    CommandRun run = run("compare --real --seeds 2");

    assertThat(run.status()).isEqualTo(254);
    assertThat(run.output()).contains("--seeds needs virtual time");
  }

  @ParameterizedTest
  @ValueSource(strings = {"simulate 3a", "compare 3a 3b"})
  void findings_of_valid_runs_are_counted(String command) throws Exception {
    assertThat(run(command + " --challenge 3a --repeat-values --seeds 3").output())
        .containsOnlyOnce("duplicate-in-read, in 3 valid runs");
  }

  @Test
  @Tag("slow")
  void missed_targets_are_named_and_counted() throws Exception {
    String missed = "missed target under 20 messages per operation, in 2 valid runs";

    assertThat(run("simulate 3c-origin --challenge 3e --seeds 2").output()).contains(missed);
    assertThat(run("compare 3b 3c-origin --challenge 3e --seeds 2").output())
        .containsPattern("met\n.* targets\n3b .* 2\n3c origin .* 0\n  " + missed);
  }

  @Test
  @Tag("slow")
  void a_handler_that_never_ends_stops_the_comparison() throws Exception {
    LearnerProgram.NEVER_RETURNS.writeTo(directory);

    CommandRun run = run("compare mine 3a --seeds 1000");

    assertThat(run.output()).contains("after seed 0, because that run hangs", "0 of 1 run valid");
    assertThat(run.status()).isEqualTo(1);
  }

  @Test
  @Tag("slow")
  void a_program_without_a_challenge_runs_in_3c_and_does_not_pass_if_another_hangs()
      throws Exception {
    LearnerProgram.SLOW_GOSSIP.writeTo(directory);
    LearnerProgram.NEVER_RETURNS.writeTo(directory.resolve("source"));
    CommandRun.of(directory, "new", "3a", "early", "--from", "source/mine");

    CommandRun run = run("compare early mine --seeds 1000");

    assertThat(run.output())
        .startsWith("Challenge 3c")
        .contains("for mine: 1 of 1 run valid (stopped early because early hangs)");
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void a_listed_fault_varies_with_the_seed_unless_it_has_its_own() throws Exception {
    Files.writeString(directory.resolve("open.json"), LOSS.formatted(""));
    Files.writeString(directory.resolve("fixed.json"), LOSS.formatted(", \"seed\": 0"));

    List<Integer> open = affected("open.json");
    List<Integer> fixed = affected("fixed.json");

    assertThat(open).contains(0, 1);
    assertThat(fixed)
        .as("the file's own seed leaves the fault's seed at 0")
        .containsOnly(open.get(5));
    for (int seed = 0; seed < open.size(); seed++) {
      assertThat(run("simulate 3b --scenario open.json --seed " + seed).output())
          .contains(open.get(seed) == 0 ? "affecting 0" : "the network lost it");
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"3c-origin", "3c-batch"})
  void bytes_are_those_of_the_stored_messages_without_the_networks_copies(String program)
      throws Exception {
    String flags =
        " --rate 10 --node-count 3 --time-limit 4 --nemesis loss,duplicate --nemesis-interval 1";
    run("simulate " + program + flags + " --seed 2");
    Map<Long, Integer> bytes = new HashMap<>();
    for (String line : Files.readAllLines(directory.resolve("store/latest/messages.jsonl"))) {
      JsonNode message = JSON.readTree(line);
      if (message.get("src").asString().startsWith("n")
          && message.get("dest").asString().startsWith("n")) {
        bytes.put(message.get("id").asLong(), message.get("body").toString().length());
      }
    }

    JsonNode row = lines("compare " + program + " 3b" + flags + " --seeds 2..2").get(0);

    assertThat(Math.round(row.get("bytes-per-value").asDouble() * row.get("attempt-count").asInt()))
        .isPositive()
        .isEqualTo(bytes.values().stream().mapToLong(it -> it).sum());
  }

  private List<Integer> affected(String file) throws Exception {
    return lines("simulate 3b --seeds 8 --scenario " + file).stream()
        .map(line -> line.get("affected").asInt())
        .toList();
  }

  private static double median(List<JsonNode> fourRuns, ToDoubleFunction<JsonNode> figure) {
    return fourRuns.stream().mapToDouble(figure).sorted().skip(1).limit(2).sum() / 2;
  }

  private List<JsonNode> lines(String command) throws Exception {
    return run(command + " --json")
        .output()
        .lines()
        .filter(line -> line.startsWith("{"))
        .map(JSON::readTree)
        .toList();
  }

  private CommandRun run(String command) throws Exception {
    return CommandRun.of(directory, (command + " --no-report").split(" ", -1));
  }
}
