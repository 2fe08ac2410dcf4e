package glomers.part3c;

import static glomers.common.testing.NodeAssertions.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.testing.TestNode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node stores each value once, acknowledges it, and shows it in every later read. */
class StoringTest {
  private static final List<String> NODES = List.of("n0", "n1", "n2", "n3", "n4");
  private static final List<Long> VALUES =
      List.of(7L, 0L, -1L, 1L << 32, Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE);

  private TestNode node;

  /** Starts the node here, because JUnit's timeout does not cover a field's initializer. */
  @BeforeEach
  void start_a_node() {
    node = TestNode.start(new FaultTolerantBroadcast(), "n1", NODES).limitBacklog(10_000);
  }

  @Test
  void a_new_node_has_no_values() {
    assertShows(node.ask("c1", new Read()), List.of());
  }

  @Test
  void each_node_has_its_own_values() {
    TestNode other = TestNode.start(new FaultTolerantBroadcast(), "n0", NODES);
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

  @ParameterizedTest
  @ValueSource(strings = {"c1", "n2"})
  void every_broadcast_is_acknowledged_even_if_its_value_is_known(String sender) {
    assertThat(node.ask(sender, new Broadcast(7))).isEqualTo(new BroadcastOk());
    assertThat(node.ask(sender, new Broadcast(7))).isEqualTo(new BroadcastOk());
  }

  @Test
  void its_name_is_that_of_its_challenge() {
    assertThat(new FaultTolerantBroadcast().name()).isEqualTo("3c");
  }
}
