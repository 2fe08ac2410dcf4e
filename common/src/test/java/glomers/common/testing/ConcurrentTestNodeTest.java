package glomers.common.testing;

import static glomers.common.testing.NodeAssertions.assertShows;
import static glomers.common.testing.NodeAssertions.onlyMessageTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Message;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConcurrentTestNodeTest {
  private final ConcurrentTestNode node =
      ConcurrentTestNode.start(new Careless(), "n0", List.of("n0", "n1"));

  /** Replies under its lock, before it stores the value. It throws for 0, and so does its timer. */
  private static final class Careless implements NodeProgram {
    private final List<Long> values = new ArrayList<>();
    private Node node;

    @Override
    public String name() {
      return "careless";
    }

    @Override
    public void start(Node node, List<String> args) {
      this.node = node;
      node.on(Broadcast.class, this::broadcast);
      node.on(Read.class, this::read);
      node.on(
          Body.Topology.class,
          request ->
              node.reply(
                  new Request<>("c9", "n0", request.msgId(), request.body()),
                  new Body.TopologyOk()));
      node.runLater(Duration.ofSeconds(1), () -> node.log("" + values.get(-1)));
    }

    private synchronized void broadcast(Request<Broadcast> request) {
      node.log("the inverse is " + 1 / request.body().message());
      node.reply(request, new BroadcastOk());
      values.add(request.body().message());
      var unused = node.rpc("n1", request.body(), BroadcastOk.class, Duration.ofSeconds(1));
    }

    private synchronized void read(Request<Read> request) {
      node.reply(request, new ReadOk(values));
    }
  }

  @Test
  void an_action_runs_once_in_the_middle_of_a_handler() {
    var reply = node.onFirst(BroadcastOk.class, () -> node.ask("c2", new Read()));
    node.ask("c1", new Broadcast(7));
    node.ask("c1", new Broadcast(8));
    assertShows(reply.get(), List.of());
    assertShows(node.askOnAnotherThread("c1", new Read()), List.of(7L, 8L));
  }

  @Test
  void an_action_that_has_not_run_fails_the_test() {
    var reply = node.onFirst(BroadcastOk.class, () -> 1);
    node.ask("c1", new Read());
    assertThatThrownBy(reply::get).hasMessage("expected the node to send BroadcastOk");
  }

  @Test
  void an_action_that_fails_fails_the_test() {
    var reply = node.onFirst(ReadOk.class, () -> onlyMessageTo(List.of(), "n1"));
    node.ask("c1", new Read());
    assertThatThrownBy(reply::get).hasMessage("expected one message to n1, got 0");
  }

  @Tag("slow")
  @Test
  void a_handler_that_waits_for_the_senders_lock_fails_the_test() {
    var reply = node.onFirst(BroadcastOk.class, () -> node.askOnAnotherThread("c2", new Read()));
    node.ask("c1", new Broadcast(7));
    assertThatThrownBy(reply::get).hasMessageEndingWith("hold a lock while it sends?");
  }

  @Test
  void a_program_may_log_but_its_exception_fails_the_test_with_its_line() {
    node.ask("c1", new Broadcast(7));
    node.assertNoException();
    assertThatThrownBy(() -> node.ask("c1", new Broadcast(0)))
        .hasMessageContainingAll("ArithmeticException", "broadcast(ConcurrentTestNodeTest.java:");
  }

  @Test
  void an_exception_of_a_timer_is_found() {
    node.fireTimers();
    assertThatThrownBy(node::assertNoException).hasMessageContaining("IndexOutOfBounds");
    assertThatThrownBy(node.onFirst(Read.class, () -> 1)::get)
        .hasMessageContaining("IndexOutOfBounds");
  }

  @Test
  void the_nodes_own_requests_can_be_taken_and_answered() {
    node.send("c1", new Broadcast(7));
    node.onEach(Broadcast.class, request -> node.answer(request, new BroadcastOk()));
    node.ask("c1", new Broadcast(8));
    assertThat(node.takeRequests())
        .extracting(Message::body)
        .containsExactly(new Broadcast(7), new Broadcast(8));
    assertThat(node.pendingRpcs()).isOne();
  }

  @Test
  void a_reply_to_another_client_does_not_count() {
    assertThatThrownBy(() -> node.ask("c1", new Body.Topology(Map.of())))
        .hasMessageEndingWith("got []");
  }

  @Test
  void a_refused_init_fails_the_test() {
    assertThatThrownBy(() -> ConcurrentTestNode.start(new Careless(), "n0", List.of("n1")))
        .hasMessageStartingWith("the node refused init");
  }
}
