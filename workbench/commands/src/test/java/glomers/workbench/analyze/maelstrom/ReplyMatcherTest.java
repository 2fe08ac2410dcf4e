package glomers.workbench.analyze.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.Findings;
import glomers.workbench.message.Packet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReplyMatcherTest {
  private static final Map<String, Object> REQUEST =
      Map.of("type", "broadcast", "message", 7, "msg_id", 1);
  private static final Map<String, Object> REPLY = Map.of("type", "broadcast_ok", "in_reply_to", 1);

  @Test
  void each_node_that_got_a_forwarded_request_may_reply_to_it() {
    assertThat(kindsOfTwoReplies(List.of("n0", "n1"))).isEmpty();
    assertThat(kindsOfTwoReplies(List.of("n0"))).containsExactly("answered-again");
  }

  private static List<String> kindsOfTwoReplies(List<String> asked) {
    Findings found = new Findings();
    ReplyMatcher replies = new ReplyMatcher(() -> false, found);
    asked.forEach(node -> replies.sent(Packet.of("c1", node, REQUEST)));
    replies.sent(Packet.of("n0", "c1", REPLY));
    replies.sent(Packet.of("n1", "c1", REPLY));
    return found.list().stream().map(Finding::kind).toList();
  }
}
