package glomers.part3c;

import static glomers.common.testing.NodeAssertions.assertOneToEach;
import static glomers.common.testing.NodeAssertions.assertShows;
import static glomers.part3c.RetryTest.RETRY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which peers get a new value, with flooding and without it. */
class RelayingTest {
  private static final List<String> NODES = List.of("n0", "n1", "n2", "n3", "n4");
  private static final List<Long> VALUES =
      List.of(7L, 0L, -1L, 1L << 32, Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE);

  private TestNode node;

  /** Starts the node here, because JUnit's timeout does not cover a field's initializer. */
  @BeforeEach
  void start_a_node() {
    node = start();
  }

  @Test
  void each_new_value_from_a_client_goes_to_every_other_node_as_a_request() {
    for (long value : VALUES) {
      node.send("c1", new Broadcast(value));
      List<Message> sent = node.takeSent();
      assertOneToEach(sent, "n0", "n2", "n3", "n4");
      for (Message message : sent) {
        assertThat(message.src()).as("the sender").isEqualTo("n1");
        assertThat(message.body()).isEqualTo(new Broadcast(value));
        assertThat(message.msgId()).as("the msg_id, which asks for a reply").isPresent();
      }
    }
  }

  @Test
  void in_a_large_cluster_a_value_still_goes_to_every_other_node() {
    List<String> nodes = IntStream.range(0, 25).mapToObj(number -> "n" + number).toList();
    node = TestNode.start(new FaultTolerantBroadcast(), "n1", nodes).limitBacklog(10_000);
    node.send("c1", new Broadcast(7));
    assertThat(node.takeSent().stream().map(Message::dest).distinct().count())
        .as("receivers")
        .isEqualTo(24);
  }

  @Test
  void a_new_value_from_a_node_goes_to_all_but_its_sender() {
    String sender = new String("n3"); // as if read from JSON: equal to the peer's name, but not ==
    node.send(sender, new Broadcast(7));
    assertOneToEach(node.takeSent(), "n0", "n2", "n4");
  }

  @Test
  void a_known_value_is_not_forwarded() {
    node.send("c1", new Broadcast(7));
    assertOneToEach(node.takeSent(), "n0", "n2", "n3", "n4");
    node.send("c1", new Broadcast(7));
    node.send("c2", new Broadcast(7));
    node.send("n2", new Broadcast(7));
    assertThat(node.takeSent().size()).as("messages sent").isZero();
  }

  @Test
  void with_two_nodes_a_value_from_the_other_node_is_not_forwarded() {
    TestNode small = TestNode.start(new FaultTolerantBroadcast(), "n0", List.of("n0", "n1"));
    small.limitBacklog(10_000);
    small.send("n1", new Broadcast(7));
    assertThat(small.takeSent().size()).as("messages sent").isZero();
    assertThat(small.environment().pendingTimers()).as("pending timers").isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--relay origin", "--relay=origin"})
  void with_origin_a_value_from_a_node_is_not_forwarded(String args) {
    TestNode origin = start(args.split(" "));
    long id = origin.request("n3", new Broadcast(7));
    origin.advance(RETRY);
    List<Message> sent = origin.takeSent();
    assertOneToEach(sent, "n3");
    assertThat(sent.get(0)).isEqualTo(Message.reply("n1", "n3", id, new BroadcastOk()));
    assertShows(origin.ask("c1", new Read()), List.of(7L));
    assertThat(origin.environment().pendingTimers()).as("pending timers").isZero();
  }

  @Test
  void with_origin_a_known_value_is_not_sent_again() {
    TestNode origin = start("--relay", "origin");
    origin.ask("c1", new Broadcast(7));
    origin.send("c2", new Broadcast(7));
    assertThat(origin.takeSent().size()).as("messages sent").isZero();
  }

  @Test
  void with_origin_a_value_from_a_client_goes_to_every_other_node() {
    TestNode origin = start("--relay", "origin");
    origin.send("c1", new Broadcast(7));
    assertOneToEach(origin.takeSent(), "n0", "n2", "n3", "n4");
    origin.advance(RETRY);
    assertOneToEach(origin.takeSent(), "n0", "n2", "n3", "n4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--relay flood", "--relay=flood"})
  void with_flood_a_value_from_a_node_goes_to_all_but_its_sender(String args) {
    TestNode flood = start(args.split(" "));
    flood.send("n3", new Broadcast(7));
    assertOneToEach(flood.takeSent(), "n0", "n2", "n4");
  }

  @Test
  void other_arguments_are_refused() {
    Exception refusal = assertThrows(IllegalArgumentException.class, () -> start("--fast"));
    assertThat(refusal.getMessage()).isEqualTo("3c takes --relay flood|origin, but got [--fast]");
  }

  @Test
  void a_topology_is_acknowledged_and_changes_nothing() {
    node.ask("c1", new Broadcast(7));
    assertThat(node.ask("c1", new Topology(Map.of("n1", List.of("n0")))))
        .isEqualTo(new TopologyOk());
    node.send("c1", new Broadcast(8));
    assertOneToEach(node.takeSent(), "n0", "n2", "n3", "n4");
    assertShows(node.ask("c1", new Read()), List.of(7L, 8L));
  }

  private static TestNode start(String... args) {
    return TestNode.start(new FaultTolerantBroadcast(), "n1", NODES, args).limitBacklog(10_000);
  }
}
