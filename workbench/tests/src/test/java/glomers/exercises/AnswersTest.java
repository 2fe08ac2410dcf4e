package glomers.exercises;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.acceptance.CommandRun;
import glomers.acceptance.SharedRun;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.MessageCodec;
import glomers.common.testing.TestNode;
import glomers.exercises.antientropy.AntiEntropyBroadcast;
import glomers.exercises.topology.TopologyBroadcast;
import glomers.part3c.FaultTolerantBroadcast;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Topology;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The figures in the book's answers that no console block shows. Where an exercise describes a
 * variant of one of our programs, the test edits a copy.
 */
@Tag("slow")
class AnswersTest {
  private static final Path EXERCISES =
      Path.of("../../docs/exercises/src/main/java/glomers/exercises");
  private static final Path TREE = EXERCISES.resolve("batchtree/BatchTreeBroadcast.java");
  private static final Path PRACTICE =
      Path.of("../../docs/practice/src/main/java/broadcast/BroadcastNode.java");

  @TempDir Path directory;
  private Path copy;

  @ParameterizedTest
  @CsvSource({"GRID, 25, 56", "TOTAL, 25, 576", "TOTAL, 5, 16", "LINE, 25, 24", "TREE4, 25, 24"})
  void relaying_to_all_neighbours_but_the_sender_costs_what_the_chapters_count(
      Topology topology, int nodes, long perValue) {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B)
            .nodes(nodes)
            .topology(topology)
            .seconds(2)
            .seed(1)
            .build();
    Outcome outcome = Simulation.run(scenario, TopologyBroadcast::new);
    assertThat(outcome.net().servers().sent())
        .isPositive()
        .isEqualTo(perValue * outcome.workload().attempts());
  }

  @Test
  void an_idle_node_with_anti_entropy_sends_two_lists_of_600_kB_per_second() {
    TestNode node = TestNode.start(new AntiEntropyBroadcast(), "n0", List.of("n0", "n1"));
    node.ask("c1", new Body.Topology(Map.of()));
    LongStream.range(0, 100_000).forEach(value -> node.send("n1", new Broadcast(value)));
    node.advance(Duration.ofSeconds(1));
    assertThat(node.takeSent().stream().map(sent -> new MessageCodec().encode(sent).length))
        .hasSize(2)
        .allSatisfy(bytes -> assertThat(bytes).isBetween(580_000, 620_000));
  }

  @ParameterizedTest
  @CsvSource({"10, 100", "60, 600"})
  void retries_to_a_silent_peer_grow_linearly(int seconds, int perSecond) {
    TestNode node = TestNode.start(new FaultTolerantBroadcast(), "n0", List.of("n0", "n1"));
    for (int value = 0; value < 5 * seconds; value++) {
      node.send("c1", new Broadcast(value));
      node.advance(Duration.ofMillis(200));
    }
    node.takeSent();
    node.advance(Duration.ofSeconds(1));
    assertThat(node.takeSent().size()).isEqualTo(perSecond);
  }

  @ParameterizedTest
  @CsvSource({"200, missed", "250, met"})
  void the_mended_practice_program_needs_more_than_a_round_trip_between_batches(
      int millis, String targets) throws Exception {
    startFrom(PRACTICE);
    replace("acknowledged(peer)", "acknowledged(peer, batch)");
    replace("acknowledged(String peer)", "acknowledged(String peer, List<Long> batch)");
    replace(".clear()", ".removeAll(batch)");
    replace("ofMillis(200)", "ofMillis(" + millis + ")");
    assertThat(simulate("3d", "1")).containsPattern("(targets +|target is )" + targets);
  }

  @Test
  void a_tree_with_acknowledgements_costs_as_much_as_sending_from_the_origin() throws Exception {
    startFrom(Path.of("../../part-3c/src/main/java/glomers/part3c/FaultTolerantBroadcast.java"));
    replace("package glomers.part3c;", "package tree;");
    replace(
        "if (!peer.equals(request.src()))",
        """
        int a = node.nodeIds().indexOf(peer), b = node.nodeIds().indexOf(node.id());
        if ((Math.max(a, b) - 1) / 4 == Math.min(a, b) && !peer.equals(request.src()))
        """);
    assertThat(simulate("3d", "1"))
        .contains("(23.3 per operation)")
        .containsPattern("targets +met");
  }

  @ParameterizedTest
  @CsvSource({"1000, 1, 19.0, met", "850, 1, 22.4, missed"})
  void empty_batches_leave_little_room_for_a_shorter_interval(
      int millis, String seed, String cost, String targets) throws Exception {
    startFrom(TREE);
    replace(": neighbours()", ": node.peers()");
    replace("values.add(value)", "values.add(value) && !node.peers().contains(sender)");
    replace("!batch.isEmpty()", "true");
    replace("unacked.get(neighbour)::remove", "value -> unacked.get(neighbour).remove(value)");
    replace("ofMillis(250)", "ofMillis(" + millis + ")");
    assertThat(simulate("3e", seed))
        .contains("(" + cost + " per operation)")
        .containsPattern("(targets +|target is )" + targets);
  }

  @ParameterizedTest
  @CsvSource({"1000, false", "500, false", "250, true"})
  void batches_along_a_tree_need_a_short_interval(int millis, boolean isMet) throws Exception {
    startFrom(TREE);
    replace("ofMillis(250)", "ofMillis(" + millis + ")");
    CommandRun run =
        CommandRun.of(directory, "simulate", ".", "--challenge", "3e", "--seeds", "10", "--json");
    assertThat(run.output().lines())
        .filteredOn(line -> line.contains("\"targets-met?\":" + isMet))
        .hasSize(10);
  }

  @ParameterizedTest
  @CsvSource({
    "3c-flood, 558, 99",
    "3c-origin, 23.3, 99",
    "3c-batch, 10.6, 1099",
    "3e-batchtree, 3.1, 1354"
  })
  void the_chart_has_the_figures_of_our_programs(String program, String messages, String longest)
      throws Exception {
    assertChartHas(inChallenge3e(program), messages, longest);
  }

  @Test
  void the_chart_has_the_figures_of_the_star() throws Exception {
    startFrom(TREE);
    replace("ofMillis(250)", "ofMillis(750)");
    replace("MAX_CHILDREN = 4", "MAX_CHILDREN = 24");
    assertChartHas(simulate("3e", "1"), "1.2", "1582");
  }

  private static void assertChartHas(String output, String messages, String longest) {
    assertThat(output)
        .containsPattern("\\(" + messages + "(\\.0)? per operation")
        .contains(" " + longest + " for all");
    assertThat(Path.of("../../docs/pictures/11-prices.svg"))
        .content(UTF_8)
        .contains(">" + messages + "<", ">" + longest + " ms<");
  }

  @ParameterizedTest
  @CsvSource({"crash, 0", "'crash,partition', 180", "blackout, 998"})
  void asking_the_peers_fails_in_so_many_of_a_thousand_runs(String nemesis, int failures)
      throws Exception {
    startFrom(EXERCISES.resolve("peers/PeersBroadcast.java"));
    assertThat(run("simulate . --challenge 3c --seeds 1000 --no-report --nemesis " + nemesis))
        .contains(failures == 0 ? "All 1000 runs are valid" : failures + " of 1000 are invalid");
  }

  @Test
  void in_a_run_ten_times_as_long_anti_entropy_costs_over_five_times_the_bytes() throws Exception {
    assertThat(antiEntropyBytes("--time-limit 200 --seeds 3"))
        .isGreaterThan(5 * antiEntropyBytes("--seeds 100"));
  }

  private int antiEntropyBytes(String flags) throws Exception {
    String output = run("compare 3c-antientropy --challenge 3c --no-report " + flags);
    Matcher row = Pattern.compile("3c-antientropy +\\d+ of \\d+ +\\S+ +(\\d+)").matcher(output);
    assertThat(row.find()).as(output).isTrue();
    return Integer.parseInt(row.group(1));
  }

  @ParameterizedTest
  @CsvSource({"line, missed", "grid, missed", "tree2, missed", "tree3, missed", "tree4, met"})
  void only_the_widest_tree_meets_the_targets_of_3d(String topology, String targets)
      throws Exception {
    assertThat(
            run("simulate 3b-topology --challenge 3d --seed 1 --no-report --topology " + topology))
        .containsPattern("(targets +|target is )" + targets);
  }

  @ParameterizedTest
  @CsvSource({"3c-antientropy, met", "3c-batch, met", "3c-backoff, missed"})
  void two_programs_of_chapter_9_meet_the_targets_of_3e(String program, String targets)
      throws Exception {
    assertThat(inChallenge3e(program)).containsPattern("(targets +|target is )" + targets);
  }

  @Test
  void a_patient_node_leaves_one_request_unanswered_while_a_peer_is_cut_off() throws Exception {
    Files.copy(Path.of("../../docs/experiments/cut-off.json"), directory.resolve("cut-off.json"));
    assertThat(run("simulate 3b-patient --scenario cut-off.json")).contains("0 failed, 1 unknown");
    assertThat(run("simulate 3c --scenario cut-off.json"))
        .contains("Everything looks good")
        .doesNotContain("operations  ");
  }

  /** With several values in doubt, a node must not answer reads as soon as one is settled. */
  @ParameterizedTest
  @CsvSource({"inDoubt.remove(value), true", "inDoubt.clear(), false"})
  void no_value_is_stale_if_reads_wait_until_no_value_is_in_doubt(String settle, boolean isRight)
      throws Exception {
    startFrom(EXERCISES.resolve("linearizable/LinearizableBroadcast.java"));
    replace("inDoubt.remove(value)", settle);
    String network = "--latency 50 --latency-dist exponential --nemesis loss --nemesis-interval 2";
    String output = run("simulate . --challenge 3b --concurrency 4n --seed 1 --brief " + network);
    assertThat(output).contains("Everything looks good");
    assertThat(output.contains("(0 of them stale)")).as(output).isEqualTo(isRight);
  }

  private static String inChallenge3e(String program) {
    String command = "./glomers simulate %s --challenge 3e --seed 1 --brief --no-report";
    return SharedRun.of(command.formatted(program)).run().output();
  }

  private String run(String command) throws Exception {
    return CommandRun.of(directory, command.split(" ", -1)).output();
  }

  private void startFrom(Path source) throws IOException {
    copy = Files.copy(source, directory.resolve(source.getFileName()));
  }

  private void replace(String text, String replacement) throws IOException {
    String source = Files.readString(copy);
    assertThat(source).contains(text);
    Files.writeString(copy, source.replace(text, replacement));
  }

  private String simulate(String challenge, String seed) throws Exception {
    return run("simulate . --challenge " + challenge + " --seed " + seed + " --brief");
  }
}
