package glomers.part3a;

import static glomers.common.testing.NodeAssertions.assertShowsEachOnce;
import static glomers.common.testing.NodeAssertions.shownValues;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.testing.ConcurrentEnvironment;
import glomers.common.testing.ConcurrentTestNode;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** In a real process, handlers run on several threads, so a lock must guard the values. */
class ConcurrencyTest {
  private static final int THREADS = 4;
  private static final int VALUES = 1_000; // per thread
  private static final int VALUES_PER_READ = 10;

  private ConcurrentTestNode node;

  @BeforeEach
  void start_a_node() {
    node = ConcurrentTestNode.start(new SingleNodeBroadcast(), "n0", List.of("n0"));
  }

  /** A race shows only in some runs, so the test repeats, each time with a new node. */
  @RepeatedTest(value = 20, failureThreshold = 1)
  @Execution(ExecutionMode.SAME_THREAD)
  void nothing_is_lost_when_many_threads_write_and_read_at_once() throws Exception {
    ConcurrentEnvironment.runConcurrently(THREADS, this::writeAndRead);
    node.assertNoException();
    Body read = node.ask("c9", new Read());
    assertShowsEachOnce(read, 0, THREADS * VALUES);
    assertThat(shownValues(read).size()).as("values shown").isEqualTo(THREADS * VALUES);
  }

  /** Each thread is a client. Its reads must show all values that it has sent. */
  private void writeAndRead(int thread) {
    String src = "c" + thread;
    long first = (long) thread * VALUES;
    for (int i = 0; i < VALUES; i++) {
      assertThat(node.ask(src, new Broadcast(first + i))).isEqualTo(new BroadcastOk());
      if (i % VALUES_PER_READ == 0) {
        assertShowsEachOnce(node.ask(src, new Read()), first, i + 1);
      }
    }
  }
}
