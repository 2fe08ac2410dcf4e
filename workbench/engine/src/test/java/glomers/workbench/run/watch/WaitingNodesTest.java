package glomers.workbench.run.watch;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.message.Packet;
import org.junit.jupiter.api.Test;

class WaitingNodesTest {
  private final WaitingNodes waiting = new WaitingNodes();

  @Test
  void nodes_that_wait_for_each_other_are_named_with_who_waits_for_whom() {
    ask("n0", "n1");
    ask("n1", "n2");
    ask("n2", "n0");
    assertThat(waiting.words("n0"))
        .startsWith("n0 has not received n1's reply to {\"type\":\"read\",\"msg_id\":1}")
        .contains(". n1 has not received n2's reply to ", ". n2 has not received n0's reply to ");
  }

  @Test
  void a_node_that_got_its_reply_or_has_sent_something_since_waits_for_nobody() {
    ask("n0", "n1");
    waiting.delivering(Packet.of(Message.reply("n1", "n0", 1, new Body.BroadcastOk())), 0);
    ask("n1", "n0");
    waiting.sent("n1", Packet.of(Message.reply("n1", "c0", 1, new Body.BroadcastOk())));
    assertThat(waiting.words("n0") + waiting.words("n1")).isEmpty();
  }

  @Test
  void a_node_that_has_asked_a_service_may_wait_for_its_reply() {
    ask("n0", "lin-kv");
    assertThat(waiting.words("n0"))
        .startsWith("n0's last message was a request to lin-kv that got no reply: {");
  }

  private void ask(String node, String dest) {
    waiting.sent(node, Packet.of(Message.request(node, dest, 1, new Body.Read())));
  }
}
