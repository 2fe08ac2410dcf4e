package glomers.part3c;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.summingInt;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BroadcastTest {
  private static final List<String> NODES = List.of("n0", "n1", "n2", "n3", "n4");
  private static final List<Long> VALUES =
      List.of(7L, 0L, -1L, 1L << 32, Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE);
  private static final Duration RETRY = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration INSTANT = Duration.ofNanos(1);

  private TestNode node;

  /** Starts the node here, because JUnit's timeout does not cover a field's initializer. */
  @BeforeEach
  void start_a_node() {
    node = start();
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

  @ParameterizedTest
  @ValueSource(strings = {"c1", "n2"})
  void every_broadcast_is_acknowledged_even_if_its_value_is_known(String sender) {
    assertThat(node.ask(sender, new Broadcast(7))).isEqualTo(new BroadcastOk());
    assertThat(node.ask(sender, new Broadcast(7))).isEqualTo(new BroadcastOk());
  }

  @Test
  void a_value_is_sent_again_every_half_second_until_it_is_acknowledged() {
    node.send("c1", new Broadcast(7));
    Message toN2 = takeSentTo("n2");
    node.advance(RETRY.minus(INSTANT));
    assertThat(node.takeSent().size()).as("messages sent").isZero();
    node.advance(INSTANT);
    assertOneToEach(node.takeSent(), "n0", "n2", "n3", "n4");
    node.answer(toN2, new BroadcastOk());
    for (int i = 0; i < 100; i++) { // long after the first RPCs have timed out
      node.advance(RETRY);
      assertOneToEach(node.takeSent(), "n0", "n3", "n4");
    }
  }

  @Test
  void each_value_is_sent_again_until_that_value_is_acknowledged() {
    List<Message> firstAttempts = new ArrayList<>();
    for (long value : VALUES) {
      node.send("c1", new Broadcast(value));
      firstAttempts.add(takeSentTo("n2"));
    }
    for (int i = 0; i < VALUES.size(); i++) {
      node.answer(firstAttempts.get(i), new BroadcastOk());
      node.advance(RETRY);
      assertThat(takeValuesSentTo("n2")).isEqualTo(VALUES.subList(i + 1, VALUES.size()));
    }
  }

  @Test
  void a_node_does_not_give_up_on_a_silent_peer() {
    node.send("c1", new Broadcast(7));
    for (int i = 0; i < 1200; i++) { // ten minutes
      assertThat(takeValuesSentTo("n2")).as("retry %d", i).isEqualTo(List.of(7L));
      node.advance(RETRY);
    }
  }

  @Test
  void a_repeat_from_a_client_neither_stops_nor_doubles_the_retries() {
    node.send("c1", new Broadcast(7));
    node.send("c1", new Broadcast(7));
    node.takeSent();
    node.advance(RETRY);
    assertOneToEach(node.takeSent(), "n0", "n2", "n3", "n4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"flood", "origin"})
  void the_peers_own_relay_is_as_good_as_an_acknowledgement(String relay) {
    node = start("--relay", relay);
    for (long value : VALUES) {
      node.send("c1", new Broadcast(value));
      node.send("n2", new Broadcast(value));
    }
    node.takeSent();
    node.advance(RETRY);
    assertThat(takeValuesSentTo("n2")).as("retries to n2").isEmpty();
    node.advance(RETRY);
    assertThat(takeValuesSentTo("n3")).as("retries to n3").isEqualTo(VALUES);
  }

  @Test
  void another_value_from_a_peer_is_no_acknowledgement() {
    node.send("c1", new Broadcast(7));
    node.send("n2", new Broadcast(8));
    node.takeSent();
    node.advance(RETRY);
    assertThat(takeSentTo("n2").body()).isEqualTo(new Broadcast(7));
  }

  @Test
  void an_acknowledgement_of_the_first_attempt_counts_after_retries() {
    node.send("c1", new Broadcast(7));
    Message first = takeSentTo("n2");
    node.advance(RETRY.multipliedBy(3));
    node.takeSent();
    node.answer(first, new BroadcastOk());
    node.advance(RETRY);
    assertOneToEach(node.takeSent(), "n0", "n3", "n4");
  }

  @Test
  void an_acknowledgement_counts_until_its_rpc_times_out() {
    node.send("c1", new Broadcast(7));
    Message first = takeSentTo("n2");
    node.advance(RPC_TIMEOUT.minus(INSTANT));
    node.takeSent();
    node.answer(first, new BroadcastOk());
    node.advance(RETRY);
    assertOneToEach(node.takeSent(), "n0", "n3", "n4");
  }

  @Test
  void an_error_is_no_acknowledgement() {
    node.send("c1", new Broadcast(7));
    node.answer(takeSentTo("n2"), new Body.Error(ErrorCode.TEMPORARILY_UNAVAILABLE, "not yet"));
    node.advance(RETRY);
    assertOneToEach(node.takeSent(), "n0", "n2", "n3", "n4");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 7})
  void after_every_acknowledgement_nothing_is_sent_and_no_timer_outlasts_the_rpc_timeout(
      int lostRetries) {
    node.send("c1", new Broadcast(7));
    node.send("n2", new Broadcast(8));
    for (int i = 0; i < lostRetries; i++) {
      node.takeSent();
      node.advance(RETRY);
    }
    List<Message> requests = node.takeSent();
    assertThat(requests.size()).as("requests for the two values").isEqualTo(4 + 3);
    requests.forEach(request -> node.answer(request, new BroadcastOk()));
    node.advance(RPC_TIMEOUT);
    assertThat(node.takeSent().size()).as("messages sent").isZero();
    assertThat(node.environment().pendingTimers()).as("pending timers").isZero();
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

  @Test
  void its_name_is_that_of_its_challenge() {
    assertThat(new FaultTolerantBroadcast().name()).isEqualTo("3c");
  }

  /** Checks the count first, because a broken node may show thousands of values. */
  private static void assertShows(Body reply, List<Long> values) {
    int shown = reply instanceof ReadOk read ? read.messages().size() : 0;
    assertThat(shown)
        .withFailMessage("expected the values %s, got %d values", values, shown)
        .isLessThan(20);
    assertThat(reply).isEqualTo(new ReadOk(values));
  }

  private static TestNode start(String... args) {
    return TestNode.start(new FaultTolerantBroadcast(), "n1", NODES, args).limitBacklog(10_000);
  }

  /** Compares counts, because a broken node may send thousands of messages. */
  private static void assertOneToEach(List<Message> sent, String... receivers) {
    for (Message message : sent) {
      assertThat(message.dest())
          .withFailMessage(
              "%s sent a message to %s, which is not a node", message.src(), message.dest())
          .isIn(NODES);
    }
    assertThat(sent.stream().collect(groupingBy(Message::dest, summingInt(message -> 1))))
        .as("messages sent to each node")
        .isEqualTo(Stream.of(receivers).collect(toMap(receiver -> receiver, receiver -> 1)));
  }

  /** Returns only the first few values, because a broken node may send thousands. */
  private List<Long> takeValuesSentTo(String dest) {
    return node.takeSent().stream()
        .filter(message -> message.dest().equals(dest))
        .map(message -> ((Broadcast) message.body()).message())
        .limit(20)
        .toList();
  }

  private Message takeSentTo(String dest) {
    List<Message> sent =
        node.takeSent().stream().filter(message -> message.dest().equals(dest)).toList();
    assertThat(sent.size()).as("messages sent to %s", dest).isOne();
    return sent.get(0);
  }
}
