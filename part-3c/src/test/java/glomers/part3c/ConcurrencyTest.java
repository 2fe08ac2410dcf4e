package glomers.part3c;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import glomers.common.testing.ConcurrentEnvironment;
import java.util.HashSet;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.RepeatedTest;

/** In a real process, handlers run on several threads, so a lock must guard the values. */
class ConcurrencyTest {
  private static final int THREADS = 4;
  private static final int VALUES = 1_000; // per pair of threads: both send the same values
  private static final int VALUES_PER_READ = 10;

  private final ConcurrentEnvironment environment = new ConcurrentEnvironment(this::acknowledge);
  private final NodeRuntime runtime = new NodeRuntime(environment);

  /** A race shows only in some runs, so the test repeats, each time with a new node. */
  @RepeatedTest(20)
  void nothing_is_lost_when_many_threads_write_and_read_at_once() throws Exception {
    new FaultTolerantBroadcast().start(runtime.node(), List.of());
    runtime.receive(Message.send("c0", "n0", new Init("n0", List.of("n0", "n1", "n3"))));
    ConcurrentEnvironment.runConcurrently(THREADS, this::writeAndRead);
    assertThat(environment.log()).isEmpty();
    List<Message> sent = environment.takeSent();
    assertThat(sent)
        .filteredOn(message -> message.body() instanceof BroadcastOk)
        .hasSize(THREADS * VALUES);
    List<String> relayed =
        sent.stream()
            .filter(message -> message.body() instanceof Broadcast)
            .map(message -> message.dest() + " " + message.body())
            .toList();
    assertThat(new HashSet<>(relayed)).hasSameSizeAs(relayed);
    sent.forEach(this::assertReadsOwnWrites);
    assertThat(read().stream().sorted().toList())
        .isEqualTo(LongStream.range(0, THREADS / 2 * VALUES).boxed().toList());
    assertQuiescent();
  }

  /**
   * A thread is a client or a node. A read's id is the number of values that it has sent, so the
   * ids of broadcasts begin above these.
   */
  private void writeAndRead(int thread) {
    String src = (thread % 2 == 0 ? "c" : "n") + thread;
    for (int i = 0; i < VALUES; i++) {
      long value = (long) thread / 2 * VALUES + i;
      runtime.receive(Message.request(src, "n0", VALUES + 1 + i, new Broadcast(value)));
      if (i % VALUES_PER_READ == 0) {
        runtime.receive(Message.request(src, "n0", i + 1, new Read()));
      }
    }
  }

  private void assertReadsOwnWrites(Message answer) {
    if (answer.body() instanceof ReadOk read) {
      int thread = Integer.parseInt(answer.dest().substring(1));
      List<Long> own =
          read.messages().stream().filter(value -> value / VALUES == thread / 2).toList();
      assertThat(new HashSet<>(own).size()).isEqualTo(own.size());
      assertThat((long) own.size()).isGreaterThanOrEqualTo(answer.inReplyTo().orElseThrow());
    }
  }

  /** Every value is acknowledged, so no timer sends anything. */
  private void assertQuiescent() {
    assertThat(runtime.pendingRpcs()).isZero();
    environment.fireTimers();
    assertThat(environment.takeSent()).isEmpty();
  }

  private void acknowledge(Message message) {
    if (message.body() instanceof Broadcast) {
      long id = message.msgId().orElseThrow();
      runtime.receive(Message.reply(message.dest(), message.src(), id, new BroadcastOk()));
    }
  }

  private List<Long> read() {
    runtime.receive(Message.request("c9", "n0", 1, new Read()));
    List<Message> answers = environment.takeSent();
    assertThat(answers).hasSize(1);
    return ((ReadOk) answers.get(0).body()).messages();
  }
}
