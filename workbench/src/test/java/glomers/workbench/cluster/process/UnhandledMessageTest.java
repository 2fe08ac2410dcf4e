package glomers.workbench.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** What programs with Maelstrom's library for Go log when they end. */
class UnhandledMessageTest {
  @Test
  void the_missing_handler_is_named() {
    assertThat(
            UnhandledMessage.in(
                List.of(
                    "2026/12/22 01:54:08 Node n0 initialized",
                    "2026/12/22 01:54:08 No handler for"
                        + " {\"id\":2,\"src\":\"c1\",\"dest\":\"n0\",\"body\":{\"type\":\"topology\",\"msg_id\":1}}")))
        .contains(" It has no handler for topology, so its library ended it.");
  }

  @Test
  void a_reply_to_a_message_without_an_id_needs_no_handler() {
    assertThat(
            UnhandledMessage.in(
                List.of(
                    "2026/12/22 01:23:33 No handler for"
                        + " {\"id\":11,\"src\":\"n1\",\"dest\":\"n0\",\"body\":{\"in_reply_to\":0,\"type\":\"gossip_ok\"}}")))
        .get()
        .asString()
        .contains("nobody should answer: gossip_ok");
  }
}
