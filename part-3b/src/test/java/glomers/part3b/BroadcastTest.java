package glomers.part3b;

import static glomers.common.testing.NodeAssertions.assertOneToEach;
import static glomers.common.testing.NodeAssertions.assertShows;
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

class BroadcastTest {
  private static final List<String> NODES = List.of("n0", "n1", "n2", "n3", "n4");
  private static final List<Long> VALUES =
      List.of(7L, 0L, -1L, 1L << 32, Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE);

  private TestNode node;

  /** Starts the node here, because JUnit's timeout does not cover a field's initializer. */
  @BeforeEach
  void start_a_node() {
    node = TestNode.start(new MultiNodeBroadcast(), "n1", NODES).limitBacklog(10_000);
  }

  @Test
  void a_new_node_has_no_values() {
    assertShows(node.ask("c1", new Read()), List.of());
  }

  @Test
  void each_node_has_its_own_values() {
    TestNode other = TestNode.start(new MultiNodeBroadcast(), "n0", NODES);
    node.send("c1", new Broadcast(7));
    assertShows(other.ask("c1", new Read()), List.of());
  }

  @Test
  void a_value_is_acknowledged_and_every_later_read_shows_it() {
    assertThat(node.ask("c1", new Broadcast(7))).isEqualTo(new BroadcastOk());
    assertShows(node.ask("c1", new Read()), List.of(7L));
    assertShows(node.ask("c2", new Read()), List.of(7L));
  }

  @Test
  void any_whole_number_can_be_a_value() {
    VALUES.forEach(value -> node.ask("c1", new Broadcast(value)));
    assertShows(node.ask("c1", new Read()), VALUES);
  }

  @Test
  void a_read_shows_the_values_that_arrived_since_the_last_read() {
    node.ask("c1", new Broadcast(7));
    node.ask("c1", new Read());
    node.ask("c1", new Broadcast(8));
    assertShows(node.ask("c1", new Read()), List.of(7L, 8L));
  }

  @Test
  void values_are_kept_in_order_of_arrival_without_duplicates() {
    List.of(5L, -1L, 5L, Long.MAX_VALUE).forEach(value -> node.ask("c1", new Broadcast(value)));
    node.send("n0", new Broadcast(-1));
    assertShows(node.ask("c1", new Read()), List.of(5L, -1L, Long.MAX_VALUE));
  }

  @Test
  void each_value_from_a_client_goes_to_every_other_node_and_requests_no_reply() {
    for (long value : VALUES) {
      node.send("c1", new Broadcast(value));
      List<Message> sent = node.takeSent();
      assertOneToEach(sent, "n0", "n2", "n3", "n4");
      for (Message message : sent) {
        assertThat(message).isEqualTo(Message.send("n1", message.dest(), new Broadcast(value)));
      }
    }
  }

  @Test
  void in_a_large_cluster_a_value_still_goes_to_every_other_node() {
    List<String> nodes = IntStream.range(0, 25).mapToObj(number -> "n" + number).toList();
    node = TestNode.start(new MultiNodeBroadcast(), "n1", nodes).limitBacklog(10_000);
    node.send("c1", new Broadcast(7));
    assertThat(node.takeSent().stream().map(Message::dest).distinct().count())
        .as("receivers")
        .isEqualTo(24);
  }

  @Test
  void a_value_from_a_node_is_stored_and_goes_no_further() {
    for (String peer : List.of("n0", "n2", "n3", "n4")) {
      VALUES.forEach(value -> node.send(peer, new Broadcast(value)));
      assertThat(node.takeSent().size()).as("messages sent").isZero();
      assertShows(node.ask("c1", new Read()), VALUES);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"c1", "n2"})
  void every_request_is_acknowledged_even_if_its_value_is_known(String sender) {
    assertThat(node.ask(sender, new Broadcast(7))).isEqualTo(new BroadcastOk());
    assertThat(node.ask(sender, new Broadcast(7))).isEqualTo(new BroadcastOk());
  }

  @Test
  void nothing_is_retried() {
    node.send("c1", new Broadcast(7));
    assertThat(node.environment().pendingTimers()).as("pending timers").isZero();
  }

  @Test
  void a_topology_is_acknowledged_and_changes_nothing() {
    node.ask("c1", new Broadcast(7));
    assertThat(node.ask("c1", new Topology(Map.of("n1", List.of("n0")))))
        .isEqualTo(new TopologyOk());
    node.send("c1", new Broadcast(8));
    assertThat(node.takeSent().size()).as("messages sent").isEqualTo(4);
    assertShows(node.ask("c1", new Read()), List.of(7L, 8L));
  }

  @Test
  void arguments_are_refused() {
    Exception refusal =
        assertThrows(
            IllegalArgumentException.class,
            () -> TestNode.start(new MultiNodeBroadcast(), "n1", NODES, "--fast"));
    assertThat(refusal.getMessage()).isEqualTo("3b takes no arguments, but got [--fast]");
  }

  @Test
  void its_name_is_that_of_its_challenge() {
    assertThat(new MultiNodeBroadcast().name()).isEqualTo("3b");
  }
}
