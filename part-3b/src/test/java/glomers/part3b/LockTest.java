package glomers.part3b;

import static glomers.common.testing.NodeAssertions.assertShows;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.testing.ConcurrentTestNode;
import glomers.common.testing.LockCheck;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a handler does under the lock, and what after it. These tests need no luck. */
class LockTest {
  private ConcurrentTestNode node;
  private MultiNodeBroadcast program;

  @BeforeEach
  void start_a_node() {
    program = new MultiNodeBroadcast();
    node = ConcurrentTestNode.start(program, "n0", List.of("n0", "n1", "n2"));
  }

  @AfterEach
  void nothing_has_thrown() {
    node.assertNoException();
  }

  @Test
  void a_value_is_stored_before_it_is_acknowledged() {
    var reply = node.onFirst(BroadcastOk.class, () -> node.ask("c2", new Read()));
    node.ask("c1", new Broadcast(7));
    assertShows(reply.get(), List.of(7L));
  }

  @Test
  void the_values_are_stored_and_copied_only_under_the_lock() throws Exception {
    LockCheck.install(program); // makes an unguarded call throw
    node.ask("c1", new Broadcast(7));
    node.ask("n1", new Broadcast(8));
    assertShows(node.ask("c1", new Read()), List.of(7L, 8L));
  }

  @Test
  void other_handlers_need_not_wait_while_an_acknowledgement_is_sent() {
    var reply = node.onFirst(BroadcastOk.class, () -> node.askOnAnotherThread("c2", new Read()));
    node.ask("c1", new Broadcast(7));
    assertThat(reply.get()).isInstanceOf(ReadOk.class);
  }

  @Test
  void other_handlers_need_not_wait_while_the_reply_to_a_read_is_sent() {
    var reply = node.onFirst(ReadOk.class, () -> node.askOnAnotherThread("c2", new Broadcast(7)));
    node.ask("c1", new Read());
    assertThat(reply.get()).isEqualTo(new BroadcastOk());
  }

  @Test
  void other_handlers_need_not_wait_while_a_value_is_sent_to_a_peer() {
    var reply = node.onFirst(Broadcast.class, () -> node.askOnAnotherThread("c2", new Read()));
    node.ask("c1", new Broadcast(7));
    assertThat(reply.get()).isInstanceOf(ReadOk.class);
  }
}
