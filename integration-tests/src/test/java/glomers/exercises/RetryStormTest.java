package glomers.exercises;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Message;
import glomers.common.testing.TestNode;
import glomers.exercises.backoff.BackoffBroadcast;
import glomers.part3c.FaultTolerantBroadcast;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** The numbers of chapter 9: a node has 1,000 values for a peer that pauses for 15 seconds. */
class RetryStormTest {
  private static final String PAGE = "docs/09-alternatives.md";
  private static final int TICKS_PER_SECOND = 10;

  private final Queue<Message> queue = new ArrayDeque<>(); // what the peer has not answered yet
  private TestNode node;

  @Test
  void retries_at_a_fixed_interval_keep_the_queue_growing() throws IOException {
    startAndPause(new FaultTolerantBroadcast());
    int waiting = queue.size();
    runPeer(12, 1_500);
    assertPageSays("so %,d are waiting", waiting);
    assertPageSays("it grows by %,d messages per second", (queue.size() - waiting) / 12);
  }

  @Test
  void retries_that_back_off_let_the_peer_catch_up() {
    startAndPause(new BackoffBroadcast());
    assertThat(queue.size()).as("the queue in " + PAGE).isBetween(5_500, 6_500);
    runPeer(5, 1_500);
    runPeer(10, 0); // any further retry would stay in the queue
    assertThat(queue.size()).isZero();
  }

  private static void assertPageSays(String format, int figure) throws IOException {
    String words = String.format(Locale.ROOT, format, figure);
    assertThat(Files.readString(Path.of("..", PAGE)).replace('\n', ' ').contains(words))
        .withFailMessage("%s should say \"%s\", as measured with part 3c", PAGE, words)
        .isTrue();
  }

  private void startAndPause(NodeProgram program) {
    node = TestNode.start(program, "n0", List.of("n0", "n1"));
    for (int value = 0; value < 1_000; value++) {
      node.send("c1", new Broadcast(value));
    }
    runPeer(15, 0);
  }

  private void runPeer(int seconds, int repliesPerSecond) {
    for (int tick = 0; tick < seconds * TICKS_PER_SECOND; tick++) {
      queue.addAll(node.takeSent());
      for (int i = 0; i < repliesPerSecond / TICKS_PER_SECOND && !queue.isEmpty(); i++) {
        node.answer(queue.remove(), new BroadcastOk());
      }
      node.advance(Duration.ofSeconds(1).dividedBy(TICKS_PER_SECOND));
    }
  }
}
