package glomers.part3c;

import static glomers.common.testing.NodeAssertions.assertOneToEach;
import static glomers.common.testing.NodeAssertions.onlyMessageTo;
import static glomers.part3c.RetryTest.RETRY;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.ErrorCode;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What ends the retries, and what does not. {@link RetryTest} has the simplest case. */
class RetryRulesTest {
  private static final List<String> NODES = List.of("n0", "n1", "n2", "n3", "n4");
  private static final List<Long> VALUES =
      List.of(7L, 0L, -1L, 1L << 32, Long.MAX_VALUE - 1, Long.MAX_VALUE, Long.MIN_VALUE);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration INSTANT = Duration.ofNanos(1);

  private TestNode node;

  /** Starts the node here, because JUnit's timeout does not cover a field's initializer. */
  @BeforeEach
  void start_a_node() {
    node = start();
  }

  @Test
  void a_value_is_sent_again_after_each_interval_until_it_is_acknowledged() {
    node.send("c1", new Broadcast(7));
    Message toN2 = onlyMessageTo(node.takeSent(), "n2");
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
      firstAttempts.add(onlyMessageTo(node.takeSent(), "n2"));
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
    for (int i = 0; i < Duration.ofMinutes(10).dividedBy(RETRY); i++) {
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
    assertThat(onlyMessageTo(node.takeSent(), "n2").body()).isEqualTo(new Broadcast(7));
  }

  @Test
  void an_acknowledgement_of_the_first_attempt_counts_after_retries() {
    node.send("c1", new Broadcast(7));
    Message first = onlyMessageTo(node.takeSent(), "n2");
    node.advance(RETRY.multipliedBy(3));
    node.takeSent();
    node.answer(first, new BroadcastOk());
    node.advance(RETRY);
    assertOneToEach(node.takeSent(), "n0", "n3", "n4");
  }

  @Test
  void an_acknowledgement_counts_until_its_rpc_times_out() {
    node.send("c1", new Broadcast(7));
    Message first = onlyMessageTo(node.takeSent(), "n2");
    node.advance(RPC_TIMEOUT.minus(INSTANT));
    node.takeSent();
    node.answer(first, new BroadcastOk());
    node.advance(RETRY);
    assertOneToEach(node.takeSent(), "n0", "n3", "n4");
  }

  @Test
  void an_error_is_no_acknowledgement() {
    node.send("c1", new Broadcast(7));
    node.answer(
        onlyMessageTo(node.takeSent(), "n2"),
        new Body.Error(ErrorCode.TEMPORARILY_UNAVAILABLE, "not yet"));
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

  private static TestNode start(String... args) {
    return TestNode.start(new FaultTolerantBroadcast(), "n1", NODES, args).limitBacklog(10_000);
  }

  /** Returns only the first few values, because a broken node may send thousands. */
  private List<Long> takeValuesSentTo(String dest) {
    return node.takeSent().stream()
        .filter(message -> message.dest().equals(dest))
        .map(message -> ((Broadcast) message.body()).message())
        .limit(20)
        .toList();
  }
}
