package glomers.part3c;

import static glomers.common.testing.NodeAssertions.assertShowsEachOnce;
import static glomers.common.testing.NodeAssertions.shownValues;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.testing.ConcurrentEnvironment;
import glomers.common.testing.ConcurrentTestNode;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** In a real process, handlers run on several threads, so a lock must guard the values. */
class ConcurrencyTest {
  private static final int THREADS = 4;
  private static final int VALUES = 1_000; // per pair of threads: both send the same values
  private static final int VALUES_PER_READ = 10;

  private ConcurrentTestNode node;

  @BeforeEach
  void start_a_node() {
    node = ConcurrentTestNode.start(new FaultTolerantBroadcast(), "n0", List.of("n0", "n1", "n3"));
  }

  /** A race shows only in some runs, so the test repeats, each time with a new node. */
  @RepeatedTest(value = 20, failureThreshold = 1)
  @Execution(ExecutionMode.SAME_THREAD)
  void nothing_is_lost_when_many_threads_write_and_read_at_once() throws Exception {
    node.onEach(Broadcast.class, request -> node.answer(request, new BroadcastOk()));
    ConcurrentEnvironment.runConcurrently(THREADS, this::writeAndRead);
    node.assertNoException();
    Body read = node.ask("c9", new Read());
    assertShowsEachOnce(read, 0, THREADS / 2 * VALUES);
    assertThat(shownValues(read).size()).as("values shown").isEqualTo(THREADS / 2 * VALUES);
    assertNothingIsSentAgain();
  }

  /** Every handler adds to {@code unacked}, so that set must be thread-safe, too. */
  @RepeatedTest(value = 5, failureThreshold = 1)
  @Execution(ExecutionMode.SAME_THREAD)
  void values_from_many_threads_are_all_sent_again_to_silent_peers() throws Exception {
    ConcurrentEnvironment.runConcurrently(
        THREADS,
        thread -> {
          for (long value = thread; value < THREADS * VALUES; value += THREADS) {
            node.ask("c" + thread, new Broadcast(value));
          }
        });
    node.takeRequests();
    node.fireTimers();
    node.assertNoException();
    assertThat(node.takeRequests().size()).as("retries").isEqualTo(2 * THREADS * VALUES);
  }

  /** Each thread is a client or a node. Its reads must show all values that it has sent. */
  private void writeAndRead(int thread) {
    String src = (thread % 2 == 0 ? "c" : "n") + thread;
    long first = (long) thread / 2 * VALUES;
    for (int i = 0; i < VALUES; i++) {
      assertThat(node.ask(src, new Broadcast(first + i))).isEqualTo(new BroadcastOk());
      if (i % VALUES_PER_READ == 0) {
        assertShowsEachOnce(node.ask(src, new Read()), first, i + 1);
      }
    }
  }

  /** The peers acknowledged each value at once, so neither a handler nor a timer repeats one. */
  private void assertNothingIsSentAgain() {
    List<String> relayed =
        node.takeRequests().stream().map(sent -> sent.dest() + " " + sent.body()).toList();
    assertThat(relayed.size() - new HashSet<>(relayed).size())
        .as("repeats of a value that the peer had acknowledged")
        .isZero();
    assertThat(node.pendingRpcs()).as("RPCs that wait for a reply").isZero();
    node.fireTimers();
    node.assertNoException();
    assertThat(node.takeRequests().size()).as("retries of acknowledged values").isZero();
  }
}
