package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * If processes fail during a message storm, the storm is reported as the cause, not a slow node.
 */
class StormInProcessesTest {
  private static final int VALUES = 10;

  @Test
  void a_node_whose_input_overflows_in_a_storm_is_not_reported_as_slow() throws Exception {
    for (FindingKind kind : List.of(FindingKind.STDIN_NOT_READ, FindingKind.TOO_MUCH_UNDER_WAY)) {
      assertThat(finding(kind, 150).kind()).isEqualTo("message-storm");
      assertThat(finding(kind, 150).message())
          .matches("nodes sent the same message again .*(n0 -> n1|n1 -> n0).*");
    }
  }

  @Test
  void a_storm_does_not_explain_any_other_failure() throws Exception {
    assertThat(finding(FindingKind.NODE_DIED, 150).kind()).isEqualTo("node-died");
  }

  @Test
  void without_a_storm_the_node_is_reported_for_not_reading() throws Exception {
    assertThat(finding(FindingKind.STDIN_NOT_READ, 1))
        .isEqualTo(new Finding(FindingKind.STDIN_NOT_READ, Optional.of("n1"), "can't take more"));
  }

  /** Maelstrom takes any number of messages. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void messages_without_end_are_found_and_end_only_a_strict_test(boolean strict) throws Exception {
    ScenarioBuilder lenient =
        ScenarioBuilder.of(Challenge.NONE)
            .nodes(2)
            .schedule(Schedule.of(List.of(ScheduledOperation.broadcast(0, "n0", 7)), List.of()));
    Scenario scenario = (strict ? lenient.strict() : lenient).seconds(0.1).build();
    EventLoop loop = EventLoop.realTime();
    Cluster cluster = new FakeCluster(new Nodes(loop, Optional.empty(), 3000)::start, Map.of());
    Timeouts timeouts =
        new Timeouts(Scenario.seconds(10), Scenario.seconds(0.2), Scenario.seconds(0.1));
    Outcome outcome =
        new TestRun(scenario, loop, cluster, timeouts, operation -> {}, Journal.NONE).run();
    assertThat(outcome.findings())
        .filteredOn(finding -> finding.kind().equals("message-storm"))
        .singleElement()
        .satisfies(finding -> assertThat(finding.message()).doesNotContain(" occurrences)"));
    assertThat(outcome.completed()).isEqualTo(!strict);
  }

  /** Sends each of ten values back and forth a number of times; then n1 fails. */
  private static Finding finding(FindingKind kind, int times) throws InterruptedException {
    Scenario scenario =
        ScenarioBuilder.of(Challenge.NONE).nodes(2).concurrency(2).seconds(2).build();
    EventLoop loop = EventLoop.virtual();
    Cluster cluster = new FakeCluster(new Nodes(loop, Optional.of(kind), times)::start, Map.of());
    Outcome outcome = TestRuns.of(scenario, loop, cluster).run();
    assertThat(outcome.completed()).isFalse();
    assertThat(outcome.findings()).hasSize(1);
    return outcome.findings().get(0);
  }

  private record Nodes(EventLoop loop, Optional<FindingKind> kind, int times) {
    Map<String, Network.Endpoint> start(Cluster.Listener listener) {
      Map<String, Network.Endpoint> nodes = new LinkedHashMap<>();
      for (String node : new String[] {"n0", "n1"}) {
        nodes.put(
            node,
            (id, packet) -> {
              receive(node, packet, listener);
              return true;
            });
      }
      return nodes;
    }

    private void receive(String node, Packet packet, Cluster.Listener listener) {
      switch (packet.type()) {
        case "init" -> answer(node, packet, new Body.InitOk(), listener);
        case "topology" -> answer(node, packet, new Body.TopologyOk(), listener);
        case "broadcast" -> {
          if (NodeNames.isClient(packet.src())) {
            goRound(listener);
            if (kind.isPresent()) {
              listener.add("n1", kind.get(), "can't take more");
            }
          }
        }
        default -> {}
      }
    }

    private void answer(String node, Packet request, Body body, Cluster.Listener listener) {
      Message answer = Message.reply(node, request.src(), request.msgId().orElseThrow(), body);
      listener.sent(node, Packet.of(answer), loop.now());
    }

    private void goRound(Cluster.Listener listener) {
      for (int i = 0; i < times * VALUES; i++) {
        Body body = new Body.Broadcast(i % VALUES);
        listener.sent("n0", Packet.of(Message.send("n0", "n1", body)), loop.now());
        listener.sent("n1", Packet.of(Message.send("n1", "n0", body)), loop.now());
      }
    }
  }
}
