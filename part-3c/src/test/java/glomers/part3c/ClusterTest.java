package glomers.part3c;

import static glomers.common.testing.NodeAssertions.shownValues;
import static glomers.part3c.RetryTest.RETRY;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Five nodes in memory: counts the messages between them. */
class ClusterTest {
  private static final List<String> NODES = List.of("n0", "n1", "n2", "n3", "n4");
  private static final int VALUES = 20;
  private static final int MAX_MESSAGES = 10_000; // ends a test whose nodes never stop sending

  private final Map<String, TestNode> nodes = new LinkedHashMap<>();
  private final List<Message> delivered = new ArrayList<>();

  @Test
  void flood_takes_16_broadcasts_and_16_acknowledgements_per_value() {
    start("--relay", "flood");
    broadcastEverywhere();
    deliverInRounds(message -> true);
    assertEveryNodeHasAll();
    assertThat(count(Broadcast.class)).as("broadcasts").isEqualTo(16 * VALUES);
    assertThat(count(BroadcastOk.class)).as("acknowledgements").isEqualTo(16 * VALUES);
    assertQuiescent();
  }

  @Test
  void origin_takes_4_broadcasts_and_4_acknowledgements_per_value() {
    start("--relay", "origin");
    broadcastEverywhere();
    deliverInRounds(message -> true);
    assertEveryNodeHasAll();
    assertThat(count(Broadcast.class)).as("broadcasts").isEqualTo(4 * VALUES);
    assertThat(count(BroadcastOk.class)).as("acknowledgements").isEqualTo(4 * VALUES);
    assertQuiescent();
  }

  @RepeatedTest(value = 10, failureThreshold = 1)
  @Execution(ExecutionMode.SAME_THREAD)
  void flood_takes_at_most_16_broadcasts_per_value_in_any_order_of_delivery(RepetitionInfo run) {
    start();
    broadcastEverywhere();
    Random random = new Random(run.getCurrentRepetition());
    List<Message> inFlight = takeSent();
    while (!inFlight.isEmpty()) {
      deliver(inFlight.remove(random.nextInt(inFlight.size())));
      inFlight.addAll(takeSent());
    }
    assertEveryNodeHasAll();
    assertAtMost(16 * VALUES, count(Broadcast.class), "broadcasts");
    assertAtMost(16 * VALUES, count(BroadcastOk.class), "acknowledgements");
    assertQuiescent();
  }

  @ParameterizedTest
  @ValueSource(strings = {"flood", "origin"})
  void values_reach_a_partitioned_node_with_the_first_retry_after_the_partition_heals(
      String relay) {
    start("--relay", relay);
    broadcastEverywhere();
    for (int i = 0; i < 30; i++) {
      deliverInRounds(message -> message.dest().equals("n4") == message.src().equals("n4"));
      advance(RETRY);
    }
    List<Long> cutOff = values("n4");
    assertThat(cutOff.size())
        .as("values that n4 has from its clients")
        .isEqualTo(VALUES / NODES.size());
    assertThat(values("n0").stream().filter(cutOff::contains))
        .as("values that crossed the partition")
        .isEmpty();
    advance(RETRY);
    deliverInRounds(message -> true);
    assertEveryNodeHasAll();
    advance(Duration.ofSeconds(10)); // by then every RPC that the partition lost has timed out
    assertQuiescent();
  }

  @RepeatedTest(value = 10, failureThreshold = 1)
  @Execution(ExecutionMode.SAME_THREAD)
  void values_reach_every_node_although_half_of_the_messages_are_lost(RepetitionInfo run) {
    start();
    broadcastEverywhere();
    Random random = new Random(run.getCurrentRepetition());
    for (int i = 0; i < 50; i++) {
      deliverInRounds(message -> random.nextBoolean());
      advance(RETRY);
    }
    assertNothingIsSent(); // first, because a read drops what the node has sent
    assertEveryNodeHasAll();
  }

  private void start(String... args) {
    for (String id : NODES) {
      TestNode node = TestNode.start(new FaultTolerantBroadcast(), id, NODES, args);
      nodes.put(id, node.limitBacklog(MAX_MESSAGES));
    }
  }

  private void broadcastEverywhere() {
    for (int value = 0; value < VALUES; value++) {
      nodes.get(NODES.get(value % NODES.size())).send("c1", new Broadcast(value));
    }
  }

  /** Delivers the messages that pass, then those sent in response, until no node sends any. */
  private void deliverInRounds(Predicate<Message> passes) {
    for (List<Message> round = takeSent(); !round.isEmpty(); round = takeSent()) {
      round.stream().filter(passes).forEach(this::deliver);
    }
  }

  private void deliver(Message message) {
    delivered.add(message);
    assertAtMost(MAX_MESSAGES, delivered.size(), "messages before the nodes fall quiet");
    assertThat(message.dest())
        .withFailMessage(
            "%s sent a message to %s, which is not a node", message.src(), message.dest())
        .isIn(NODES);
    nodes.get(message.dest()).receive(message);
  }

  private List<Message> takeSent() {
    List<Message> sent = new ArrayList<>();
    nodes.values().forEach(node -> sent.addAll(node.takeSent()));
    return sent;
  }

  private void advance(Duration time) {
    nodes.values().forEach(node -> node.advance(time));
  }

  private long count(Class<? extends Body> type) {
    return delivered.stream().filter(message -> type.isInstance(message.body())).count();
  }

  private List<Long> values(String id) {
    return shownValues(nodes.get(id).ask("c1", new Read()));
  }

  private void assertEveryNodeHasAll() {
    for (String id : NODES) {
      List<Long> shown = values(id);
      assertThat(IntStream.range(0, VALUES).filter(value -> !shown.contains((long) value)))
          .as("values that %s lacks", id)
          .isEmpty();
      assertThat(shown.size()).as("values that %s shows", id).isEqualTo(VALUES);
    }
  }

  private void assertQuiescent() {
    advance(RETRY);
    assertNothingIsSent();
    for (String id : NODES) {
      assertThat(nodes.get(id).environment().pendingTimers()).as("timers of %s", id).isZero();
    }
  }

  private void assertNothingIsSent() {
    assertThat(takeSent().size()).as("messages that are still sent at the end").isZero();
  }

  private static void assertAtMost(long limit, long count, String what) {
    assertThat(count)
        .withFailMessage("expected at most %d %s, got %d", limit, what, count)
        .isLessThanOrEqualTo(limit);
  }
}
