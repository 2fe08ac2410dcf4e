package glomers.workbench.analyze.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.analyze.history.HistoryReader;
import glomers.workbench.checker.CheckResult;
import glomers.workbench.finding.Finding;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Tee;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.RelayNode;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Topology;
import glomers.workbench.text.Directories;
import glomers.workbench.values.Recording;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A simulation that is stored in Maelstrom's form gets the explanations that it had before. */
class RecordingConverterTest {
  @TempDir private Path directory;
  private Recording ours;
  private Recording converted;

  record Ts() implements Body {}

  record Gossip(long value) implements Body {}

  @ParameterizedTest
  @CsvSource({"1, 5, 5, 0", "2, 5, 2, 0", "3, 3, 7, 100", "4, 7, 14, 300", "5, 5, 5, 1000"})
  void any_number_of_clients_latency_and_shape_of_partition_is_explained_alike(
      long seed, int nodes, int clients, long latency) throws Exception {
    ScenarioBuilder scenario = partitioned(seed).nodes(nodes).concurrency(clients);
    convert(scenario.latency(latency).topology(Topology.LINE), RelayNode::new, true);
    assertThat(ours.explanations()).isNotEmpty();
    assertThat(converted.explanations()).isEqualTo(ours.explanations());
    assertThat(faults(converted.outcome())).isEqualTo(faults(ours.outcome()));
    assertThat(converted.outcome().net())
        .usingRecursiveComparison()
        .isEqualTo(ours.outcome().net());
    assertThat(converted.outcome().scenario().topology()).isEqualTo(Topology.LINE);
  }

  @Test
  void a_process_keeps_its_node_after_a_timeout_and_services_are_known() throws Exception {
    ScenarioBuilder scenario = ScenarioBuilder.of(Challenge.C3B).nodes(3).concurrency(4).seed(1);
    convert(
        scenario.seconds(12),
        SampleProgram.stateless(RecordingConverterTest::sometimesSilent),
        true);
    assertThat(ours.outcome().history()).anyMatch(it -> it.process() >= 4 && it.isOkRead());
    assertThat(converted.explanations()).isNotEmpty().isEqualTo(ours.explanations());
    assertThat(converted.outcome().net().services()).containsExactly("lin-tso");
  }

  @Test
  void without_a_cut_link_a_message_just_did_not_arrive() throws Exception {
    convert(partitioned(1), RelayNode::new, false);
    assertThat(converted.explanations().toString())
        .contains("), but it did not arrive.")
        .doesNotContain("partition", "stopped", "in flight", "because");
  }

  @Tag("slow")
  @Test
  void messages_that_go_round_without_end_are_a_storm() throws Exception {
    convert(small().latency(1), answering(1, RecordingConverterTest::relayForEver), false);
    assertThat(kinds(converted)).containsExactly("message-storm");
  }

  @Test
  void a_second_reply_is_reported_unless_a_partition_may_have_caused_it() throws Exception {
    convert(small(), answering(2, (node, request) -> {}), false);
    assertThat(kinds(converted)).containsExactly("answered-again").isEqualTo(kinds(ours));
    Directories.delete(directory.resolve("net-journal"));
    convert(partitioned(1), answering(2, (node, request) -> {}), true);
    assertThat(kinds(converted)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, not-quiet", "false, ''"})
  void endless_retries_count_only_if_their_receiver_is_still_heard(boolean isHeard, String found)
      throws Exception {
    Supplier<NodeProgram> program =
        SampleProgram.stateless((node, args) -> {
          node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
          node.on(Gossip.class, request -> {});
          node.on(
              Body.Read.class,
              request -> {
                if (isHeard || node.id().equals("n0")) {
                  node.reply(request, new Body.ReadOk(List.of()));
                }
              });
          node.on(
              Body.Broadcast.class,
              request -> {
                if (node.id().equals("n0")) {
                  node.reply(request, new Body.BroadcastOk());
                  sendForEver(node, new Gossip(request.body().message()));
                }
              });
        });
    convert(small(), program, false);
    assertThat(String.join(" ", kinds(converted))).isEqualTo(found);
  }

  private static void sendForEver(Node node, Gossip gossip) {
    node.send("n1", gossip);
    node.runLater(Duration.ofMillis(500), () -> sendForEver(node, gossip));
  }

  private static void relayForEver(Node node, Request<Body.Broadcast> request) {
    node.peers().forEach(peer -> node.send(peer, new Gossip(request.body().message())));
  }

  private static Supplier<NodeProgram> answering(
      int times, BiConsumer<Node, Request<Body.Broadcast>> more) {
    return SampleProgram.stateless((node, args) -> {
      node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
      node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.of())));
      node.on(Gossip.class, request -> node.send(request.src(), request.body()));
      node.on(
          Body.Broadcast.class,
          request -> {
            IntStream.range(0, times).forEach(i -> node.reply(request, new Body.BroadcastOk()));
            more.accept(node, request);
          });
    });
  }

  private static ScenarioBuilder small() {
    return ScenarioBuilder.of(Challenge.C3B).nodes(2).seconds(3).seed(1);
  }

  private static List<String> kinds(Recording run) {
    return run.outcome().findings().stream()
        .map(Finding::kind)
        .filter(kind -> !kind.equals("not-everywhere"))
        .distinct()
        .toList();
  }

  private static void sometimesSilent(Node node, List<String> args) {
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.of())));
    node.on(
        Body.Broadcast.class,
        request -> {
          node.send("lin-tso", new Ts());
          if (request.body().message() % 3 != 0) {
            node.reply(request, new Body.BroadcastOk());
          }
        });
  }

  private static ScenarioBuilder partitioned(long seed) {
    return ScenarioBuilder.of(Challenge.C3C).seconds(8).rate(5).interval(2).seed(seed);
  }

  private static List<String> faults(Outcome outcome) {
    List<InjectedFault> all = outcome.injectedFaults();
    return all.stream()
        .map(it -> it.fault() + " " + it.begin() + it.end() + it.affected())
        .toList();
  }

  private void convert(ScenarioBuilder scenario, Supplier<NodeProgram> program, boolean withCuts)
      throws Exception {
    WrittenStore store = new WrittenStore();
    ours =
        Recording.of(
            directory.resolve("ours.jsonl"),
            journal ->
                Simulation.run(
                    scenario.build(), program, List.of(), it -> {}, Tee.of(journal, store)));
    Path file = store.write(directory, ours.outcome(), withCuts);
    List<Operation> history = new ArrayList<>();
    long finalReads = HistoryReader.read(file, history::add);
    converted =
        new RecordingConverter(file, history, finalReads)
            .record(
                CheckResult.of(history),
                new MaelstromStore(file, true),
                directory.resolve("converted.jsonl"));
  }
}
