package glomers.part3c;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import glomers.common.testing.ConcurrentEnvironment;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** In a real process, handlers run on several threads, so a lock must guard the values. */
class ConcurrencyTest {
  private static final int THREADS = 4;
  private static final int VALUES = 1_000; // per pair of threads: both send the same values
  private static final int VALUES_PER_READ = 10;

  private final ConcurrentEnvironment environment = new ConcurrentEnvironment(this::acknowledge);
  private final NodeRuntime runtime = new NodeRuntime(environment);

  /** A race shows only in some runs, so the test repeats, each time with a new node. */
  @RepeatedTest(value = 20, failureThreshold = 1)
  @Execution(ExecutionMode.SAME_THREAD)
  void nothing_is_lost_when_many_threads_write_and_read_at_once() throws Exception {
    new FaultTolerantBroadcast().start(runtime.node(), List.of());
    runtime.receive(Message.send("c0", "n0", new Init("n0", List.of("n0", "n1", "n3"))));
    ConcurrentEnvironment.runConcurrently(THREADS, this::writeAndRead);
    environment.assertEmptyLog(FaultTolerantBroadcast.class);
    List<Message> sent = environment.takeSent();
    assertThat(count(sent, BroadcastOk.class)).as("acknowledgements").isEqualTo(THREADS * VALUES);
    List<String> relayed =
        sent.stream()
            .filter(message -> message.body() instanceof Broadcast)
            .map(message -> message.dest() + " " + message.body())
            .toList();
    assertThat(relayed.size() - new HashSet<>(relayed).size())
        .as("repeats of a value that the peer had acknowledged")
        .isZero();
    sent.forEach(this::assertReadsOwnWrites);
    assertShowsEachValueOnce(THREADS / 2 * VALUES);
    assertQuiescent();
  }

  /** Every handler adds to {@code unacked}, so that set must be thread-safe, too. */
  @RepeatedTest(value = 5, failureThreshold = 1)
  @Execution(ExecutionMode.SAME_THREAD)
  void values_from_many_threads_are_all_sent_again_to_silent_peers() throws Exception {
    ConcurrentEnvironment silent = new ConcurrentEnvironment();
    NodeRuntime node = new NodeRuntime(silent);
    new FaultTolerantBroadcast().start(node.node(), List.of());
    node.receive(Message.send("c0", "n0", new Init("n0", List.of("n0", "n1", "n2"))));
    ConcurrentEnvironment.runConcurrently(
        THREADS,
        thread -> {
          for (long value = thread; value < THREADS * VALUES; value += THREADS) {
            node.receive(Message.send("c" + thread, "n0", new Broadcast(value)));
          }
        });
    silent.takeSent();
    silent.fireTimers();
    silent.assertEmptyLog(FaultTolerantBroadcast.class);
    assertThat(silent.takeSent().size()).as("retries").isEqualTo(2 * THREADS * VALUES);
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
      assertThat(own.size() - new HashSet<>(own).size()).as("duplicates in a read").isZero();
      long written = answer.inReplyTo().orElseThrow();
      assertThat((long) own.size())
          .withFailMessage(
              "%s had sent %d values, but read only %d", answer.dest(), written, own.size())
          .isGreaterThanOrEqualTo(written);
    }
  }

  /** Every value is acknowledged, so no timer sends anything. */
  private void assertQuiescent() {
    assertThat(runtime.pendingRpcs()).as("RPCs that wait for a reply").isZero();
    environment.fireTimers();
    environment.assertEmptyLog(FaultTolerantBroadcast.class);
    assertThat(environment.takeSent().size()).as("retries of acknowledged values").isZero();
  }

  private void acknowledge(Message message) {
    if (message.body() instanceof Broadcast) {
      assertThat(message.msgId())
          .withFailMessage("expected an RPC, got a broadcast without a msg_id")
          .isPresent();
      long id = message.msgId().orElseThrow();
      runtime.receive(Message.reply(message.dest(), message.src(), id, new BroadcastOk()));
    }
  }

  private void assertShowsEachValueOnce(int values) {
    runtime.receive(Message.request("c9", "n0", 1, new Read()));
    List<Message> answers = environment.takeSent();
    assertThat(answers.size()).as("replies to the final read").isOne();
    List<Long> shown = ((ReadOk) answers.get(0).body()).messages();
    assertThat(shown.size()).as("values in the final read").isEqualTo(values);
    assertThat(shown.stream().filter(value -> value >= 0 && value < values).distinct().count())
        .as("different broadcast values in the final read")
        .isEqualTo(values);
  }

  private static long count(List<Message> messages, Class<? extends Body> type) {
    return messages.stream().map(Message::body).filter(type::isInstance).count();
  }
}
