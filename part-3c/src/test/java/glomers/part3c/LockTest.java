package glomers.part3c;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import glomers.common.node.NodeRuntime;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Init;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import glomers.common.testing.ConcurrentEnvironment;
import glomers.common.testing.LockCheck;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a handler does under the lock, and what after it. These tests need no luck. */
class LockTest {
  private Consumer<Message> network = message -> {};
  private final ConcurrentEnvironment environment =
      new ConcurrentEnvironment(message -> network.accept(message));
  private final NodeRuntime runtime = new NodeRuntime(environment);
  private FaultTolerantBroadcast program;

  @BeforeEach
  void start_a_node() {
    program = new FaultTolerantBroadcast();
    program.start(runtime.node(), List.of());
    request("c0", new Init("n0", List.of("n0", "n1", "n2")));
  }

  @Test
  void a_value_is_stored_before_it_is_acknowledged() {
    onFirst(BroadcastOk.class, () -> request("c2", new Read()));
    request("c1", new Broadcast(7));
    assertThat(sentTo("c2"))
        .withFailMessage("expected a read during the reply to show 7, and nothing else")
        .isEqualTo(List.of(new ReadOk(List.of(7L))));
  }

  @Test
  void a_value_is_stored_before_it_is_relayed() {
    onFirst(Broadcast.class, () -> request("c2", new Read()));
    request("n1", new Broadcast(7));
    assertThat(sentTo("c2"))
        .withFailMessage("expected a read during the relay to show 7, and nothing else")
        .isEqualTo(List.of(new ReadOk(List.of(7L))));
  }

  @Test
  void every_collection_is_thread_safe_or_used_only_under_its_lock() throws Exception {
    LockCheck.install(program);
    request("c1", new Broadcast(7));
    request("n1", new Broadcast(7));
    runtime.receive(Message.reply("n2", "n0", 2, new BroadcastOk())); // to the second RPC
    environment.fireTimers();
    request("c1", new Read());
    environment.assertEmptyLog(program.getClass());
  }

  @Test
  void other_handlers_need_not_wait_while_an_acknowledgement_is_sent() {
    onFirst(BroadcastOk.class, () -> requestOnAnotherThread(new Read()));
    request("c1", new Broadcast(7));
    assertThat(sentTo("c2").size()).as("replies to the other client").isOne();
  }

  @Test
  void other_handlers_need_not_wait_while_the_reply_to_a_read_is_sent() {
    onFirst(ReadOk.class, () -> requestOnAnotherThread(new Broadcast(7)));
    request("c1", new Read());
    assertThat(sentTo("c2").size()).as("replies to the other client").isOne();
  }

  @Test
  void other_handlers_need_not_wait_while_a_value_is_sent_to_a_peer() {
    onFirst(Broadcast.class, () -> requestOnAnotherThread(new Read()));
    request("c1", new Broadcast(7));
    assertThat(sentTo("c2").size()).as("replies to the other client").isOne();
  }

  /** Runs the action inside the handler, at the moment when it first sends this type of body. */
  private void onFirst(Class<? extends Body> type, Runnable action) {
    network =
        message -> {
          if (type.isInstance(message.body())) {
            network = later -> {};
            action.run();
          }
        };
  }

  private void request(String src, Body body) {
    runtime.receive(Message.request(src, "n0", 1, body));
  }

  private void requestOnAnotherThread(Body body) {
    assertTimeoutPreemptively(
        Duration.ofSeconds(10), () -> request("c2", body), "another handler waits for the lock");
  }

  /** Returns only the first few bodies, because a broken node may send thousands. */
  private List<Body> sentTo(String dest) {
    environment.assertEmptyLog(program.getClass());
    return environment.takeSent().stream()
        .filter(message -> message.dest().equals(dest))
        .map(Message::body)
        .limit(2)
        .toList();
  }
}
