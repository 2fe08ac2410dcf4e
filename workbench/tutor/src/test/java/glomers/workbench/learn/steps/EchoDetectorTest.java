package glomers.workbench.learn.steps;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EchoDetectorTest {
  private static final String TELL = "{\"type\":\"tell\",\"v\":%s,\"msg_id\":%s}";

  private final EchoDetector detector = new EchoDetector(List.of(59L, 37L));
  private long id;

  @Test
  void all_values_that_come_back_are_an_echo() throws Exception {
    thereAndBack(TELL, 59, 0);
    assertThat(detector.finding()).isEmpty();
    thereAndBack(TELL, 37, 0);
    assertThat(detector.finding().orElseThrow().message())
        .isEqualTo(
            "n1 sent value 59 back to n0, the node it came from: n1 -> n0"
                + " {\"type\":\"tell\",\"v\":59,\"msg_id\":2}");
  }

  @Test
  void a_busy_machine_hides_no_echo() throws Exception {
    thereAndBack(TELL, 59, 50);
    thereAndBack(TELL, 37, 50);
    assertThat(detector.finding()).isPresent();
  }

  @Test
  void a_list_may_be_all_that_a_node_knows() throws Exception {
    thereAndBack("{\"type\":\"state\",\"values\":[%s],\"msg_id\":%s}", 59, 0);
    thereAndBack("{\"type\":\"state\",\"values\":[%s],\"msg_id\":%s}", 37, 0);
    assertThat(detector.finding()).isEmpty();
  }

  @Test
  void a_digest_that_is_equal_to_a_value_is_no_echo() throws Exception {
    thereAndBack("{\"type\":\"digest\",\"greatest\":%s,\"msg_id\":%s}", 59, 0);
    thereAndBack("{\"type\":\"digest\",\"greatest\":%s,\"msg_id\":%s}", 59, 0);
    assertThat(detector.finding()).isEmpty();
  }

  @Test
  void a_reply_is_no_echo() throws Exception {
    for (int value : List.of(59, 37)) {
      deliver("n0", "n1", "{\"type\":\"tell\",\"v\":%s,\"msg_id\":1}".formatted(value), 0);
      deliver("n1", "n0", "{\"type\":\"tell\",\"v\":%s,\"in_reply_to\":1}".formatted(value), 0);
    }
    assertThat(detector.finding()).isEmpty();
  }

  private void thereAndBack(String body, int value, long afterMillis) throws Exception {
    deliver("n0", "n1", body.formatted(value, ++id), 0);
    deliver("n1", "n0", body.formatted(value, ++id), afterMillis);
  }

  private void deliver(String src, String dest, String body, long afterMillis) throws Exception {
    Packet packet = packet(src, dest, body);
    long sent = TimeUnit.MILLISECONDS.toNanos(afterMillis);
    detector.add(new Journal.Entry(id, packet, sent, sent, Optional.empty()));
  }
}
