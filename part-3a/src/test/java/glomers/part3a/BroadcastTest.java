package glomers.part3a;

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
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BroadcastTest {
  private static final List<Long> VALUES =
      List.of(7L, 0L, -1L, 1L << 32, Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE);

  private TestNode node;

  /** Starts the node here, because JUnit's timeout does not cover a field's initializer. */
  @BeforeEach
  void start_a_node() {
    node = TestNode.start(new SingleNodeBroadcast(), "n0", List.of("n0")).limitBacklog(10_000);
  }

  @Test
  void a_new_node_has_no_values() {
    assertShows(node.ask("c1", new Read()), List.of());
  }

  @Test
  void each_node_has_its_own_values() {
    TestNode other = TestNode.start(new SingleNodeBroadcast(), "n0", List.of("n0"));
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
  void values_are_kept_in_order_of_arrival_with_duplicates() {
    List.of(5L, -1L, 5L, Long.MAX_VALUE).forEach(value -> node.ask("c1", new Broadcast(value)));
    assertShows(node.ask("c1", new Read()), List.of(5L, -1L, 5L, Long.MAX_VALUE));
  }

  @Test
  void a_broadcast_that_requests_no_reply_is_stored_and_gets_none() {
    node.send("c1", new Broadcast(7));
    assertThat(node.takeSent().size()).as("messages sent").isZero();
    assertShows(node.ask("c1", new Read()), List.of(7L));
  }

  @Test
  void only_the_reply_is_sent_and_it_names_its_request() {
    long id = node.request("c1", new Broadcast(7));
    List<Message> sent = node.takeSent();
    assertThat(sent.size()).as("messages sent").isOne();
    assertThat(sent.get(0)).isEqualTo(Message.reply("n0", "c1", id, new BroadcastOk()));
    assertThat(node.environment().pendingTimers()).as("pending timers").isZero();
  }

  @Test
  void a_topology_is_acknowledged_and_changes_nothing() {
    node.send("c1", new Broadcast(7));
    assertThat(node.ask("c1", new Topology(Map.of("n0", List.of())))).isEqualTo(new TopologyOk());
    assertShows(node.ask("c1", new Read()), List.of(7L));
  }

  @Test
  void arguments_are_refused() {
    Exception refusal =
        assertThrows(
            IllegalArgumentException.class,
            () -> TestNode.start(new SingleNodeBroadcast(), "n0", List.of("n0"), "--fast"));
    assertThat(refusal.getMessage()).isEqualTo("3a takes no arguments, but got [--fast]");
  }

  @Test
  void its_name_is_that_of_its_challenge() {
    assertThat(new SingleNodeBroadcast().name()).isEqualTo("3a");
  }
}
