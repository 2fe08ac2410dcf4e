package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TranscriptTest {
  private final Transcript transcript = Transcript.ofOperations(EventLoop.virtual());

  @Test
  void of_a_long_run_it_has_the_first_and_the_last_messages_and_marks_copies() {
    transcript.begin(0);
    for (int id = 0; id < 20; id++) {
      deliver(id);
    }
    deliver(19);
    List<String> lines = transcript.lines();
    assertThat(lines).hasSize(13).element(0).isEqualTo(line(0));
    assertThat(lines.get(7)).isEqualTo("… 9 messages omitted …");
    assertThat(lines).endsWith(line(18), line(19), line(19) + "  (duplicated by the network)");
  }

  private void deliver(int id) {
    Packet packet = Packet.of(Message.send("n0", "n1", new Body.Broadcast(id)));
    transcript.add(new Journal.Entry(id, packet, 0, 0, Optional.empty()));
  }

  private static String line(int value) {
    return "n0 -> n1  {\"type\":\"broadcast\",\"message\":" + value + "}";
  }
}
