package broadcast;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/**
 * Runs your program as two nodes, in virtual time. n0 gets many values while n1 is frozen. Then n1
 * wakes up, and works off its queue at a limited speed. Two more tests check the intervals. Copy
 * this file into the directory {@code src/test/java/broadcast} of your project. It can't run a
 * program that starts threads.
 */
class RetryStormTest {
  private static final int VALUES = 1_000;
  private static final int FROZEN_SECONDS = 15;
  private static final int TOTAL_SECONDS = 30;
  private static final int HANDLED_PER_SECOND = 1_500;
  private static final int TICKS_PER_SECOND = 10;
  private static final Duration TICK = Duration.ofSeconds(1).dividedBy(TICKS_PER_SECOND);

  private final TestNode n0 = start("n0");
  private final TestNode n1 = start("n1");
  private final Queue<Message> queue = new ArrayDeque<>(); // what n1 has yet to handle

  @Test
  void a_peer_catches_up_after_a_pause() {
    broadcastAll();
    for (int second = 1; second <= TOTAL_SECONDS; second++) {
      for (int tick = 0; tick < TICKS_PER_SECOND; tick++) {
        queue.addAll(takeSent(n0, "n1"));
        if (second > FROZEN_SECONDS) {
          runPeerForOneTick();
        }
        n0.advance(TICK);
      }
      if (second % 5 == 0) {
        System.out.printf(Locale.ROOT, "%2d s: %5d messages in n1's queue%n", second, queue.size());
      }
    }
    assertTrue(queue.isEmpty(), "n1 has not caught up");
    ReadOk read = (ReadOk) n1.ask("c2", new Read());
    assertEquals(VALUES, read.messages().size(), "the number of values that reached n1");
    // The pause must not slow down later values. This one gets no reply, so n0 has to retry.
    n0.request("c1", new Broadcast(VALUES));
    n0.advance(Duration.ofSeconds(4));
    int tries = takeSent(n0, "n1").size();
    assertTrue(tries >= 3, "after the pause, a new value is not retried twice within 4 s");
  }

  @Test
  void a_long_silence_costs_few_messages() {
    broadcastAll();
    int sent = triesAfter(Duration.ofMinutes(1));
    assertTrue(
        sent <= 4 * VALUES,
        "after a minute of silence, n0 still sends too often: " + sent + " messages in 10 s");
  }

  @Test
  void a_long_silence_does_not_make_the_tries_too_rare() {
    n0.request("c1", new Broadcast(0));
    int sent = triesAfter(Duration.ofHours(1));
    assertTrue(sent > 0, "after an hour of silence, n0 did not try for 10 s");
  }

  private void broadcastAll() {
    for (int value = 0; value < VALUES; value++) {
      n0.request("c1", new Broadcast(value));
    }
  }

  /** Loses every message from n0, and counts those that it sends in ten seconds after a silence. */
  private int triesAfter(Duration silence) {
    n0.advance(silence);
    n0.takeSent();
    n0.advance(Duration.ofSeconds(10));
    return takeSent(n0, "n1").size();
  }

  private void runPeerForOneTick() {
    for (int i = 0; i < HANDLED_PER_SECOND / TICKS_PER_SECOND && !queue.isEmpty(); i++) {
      n1.receive(queue.remove());
    }
    n1.advance(TICK);
    takeSent(n1, "n0").forEach(n0::receive);
  }

  /** Returns the node's new messages to this peer, and discards its replies to clients. */
  private static List<Message> takeSent(TestNode node, String peer) {
    return node.takeSent().stream().filter(message -> message.dest().equals(peer)).toList();
  }

  private static TestNode start(String id) {
    TestNode node = TestNode.start(new BroadcastNode(), id, List.of("n0", "n1"));
    node.request("c0", new Topology(Map.of("n0", List.of("n1"), "n1", List.of("n0"))));
    return node;
  }
}
