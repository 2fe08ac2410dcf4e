package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.message.Packet;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PeerLoopTest {
  private final PeerLoop loop = new PeerLoop();

  @Test
  void a_value_that_goes_to_the_last_peer_again_and_again_is_found() throws Exception {
    send("n0", "n3", 1, 0);
    send("n0", "n3", 2, 1);
    assertThat(loop.description())
        .get()
        .asString()
        .startsWith(
            "n0 sent 2 copies of {\"type\":\"gossip\",\"msg_id\":2,\"value\":7} to n3 at once");
  }

  @Test
  void neither_a_value_for_every_peer_nor_a_later_attempt_is() throws Exception {
    send("n0", "n1", 1, 0);
    send("n0", "n2", 2, 0);
    send("n0", "n1", 3, 1);
    send("n1", "n0", 1, 5);
    send("n1", "n0", 2, 200);
    assertThat(loop.description()).isEqualTo(Optional.empty());
  }

  private void send(String from, String to, int msgId, long millis) throws Exception {
    String line =
        "{\"src\":\"%s\",\"dest\":\"%s\",\"body\":{\"type\":\"gossip\",\"msg_id\":%s,\"value\":7}}"
            .formatted(from, to, msgId);
    loop.sent(msgId, Packet.parse(line.getBytes(StandardCharsets.UTF_8)), millis * 1_000_000);
  }
}
