package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class TranscriptTest {
  private final Transcript transcript = new Transcript(EventLoop.virtual(), Optional.empty());

  @Test
  void of_a_long_run_it_has_the_first_and_the_last_messages_and_marks_copies() {
    transcript.begin(0);
    for (int id = 0; id < 20; id++) {
      deliver(id);
    }
    deliver(19);
    List<String> lines = transcript.lines(finding(""));
    assertThat(lines).hasSize(13).element(0).isEqualTo(line(0));
    assertThat(lines.get(7)).isEqualTo("… 9 messages omitted …");
    assertThat(lines).endsWith(line(18), line(19), line(19) + "  (duplicated by the network)");
  }

  @Test
  void it_has_the_read_that_a_finding_names() {
    transcript.begin(1000);
    for (int id = 0; id < 20; id++) {
      exchange(id, new Body.Read(), new Body.ReadOk(List.of((long) id)));
    }
    assertThat(
            transcript.lines(
                finding("").about(new Finding.Reads(List.of(10L), OptionalLong.empty()))))
        .containsSubsequence(
            "… 13 messages omitted …",
            "c1 -> n0  {\"type\":\"read\",\"msg_id\":10}",
            "n0 -> c1  {\"type\":\"read_ok\",\"in_reply_to\":10,\"messages\":[10]}",
            "… 13 messages omitted …");
  }

  @Test
  void it_has_the_wrong_reply_that_a_finding_quotes_even_if_that_is_a_topology_ok() {
    transcript.begin(1000);
    for (int id = 0; id < 20; id++) {
      Body reply = id == 8 || id == 11 ? new Body.TopologyOk() : new Body.BroadcastOk();
      exchange(id, new Body.Broadcast(id), reply);
    }
    String wrong = "{\"type\":\"topology_ok\",\"in_reply_to\":11}";
    assertThat(transcript.lines(finding("n0 answered " + wrong)))
        .filteredOn(line -> line.contains("topology_ok"))
        .containsExactly("n0 -> c1  " + wrong);
  }

  @Test
  void it_has_the_messages_that_brought_a_repeated_value_to_the_node() {
    transcript.begin(1000);
    for (int id = 0; id < 30; id++) {
      if (id == 20) {
        exchange(id, new Body.Read(), new Body.ReadOk(List.of(1L, 1L)));
      } else if (id == 10 || id == 11) {
        Packet copy = Packet.of(Message.send("n2", id == 10 ? "n0" : "n1", new Body.Broadcast(1)));
        transcript.add(new Journal.Entry(100 + id, copy, 0, 0, Optional.empty()));
      } else {
        exchange(id, new Body.Broadcast(id == 15 ? 1 : 100 + id), new Body.BroadcastOk());
      }
    }
    Finding.Reads read = new Finding.Reads(List.of(20L), OptionalLong.of(1));
    assertThat(transcript.lines(finding("").about(read)))
        .filteredOn(line -> line.matches(".*\"message\":1[,}].*"))
        .containsExactly(
            "n2 -> n0  {\"type\":\"broadcast\",\"message\":1}",
            "c1 -> n0  {\"type\":\"broadcast\",\"message\":1,\"msg_id\":15}");
  }

  @Test
  void it_ends_with_the_last_messages_that_a_node_got_before_it_logged_its_error() {
    transcript.begin(1000);
    for (int id = 0; id < 20; id++) {
      exchange(id, new Body.Broadcast(id), new Body.BroadcastOk());
    }
    transcript.logged("n0", 1005, "an ordinary line of the log");
    transcript.logged("n0", 1012, "ValueError: not in the list");
    Finding error =
        new Finding(
            FindingKind.EXCEPTION, Optional.of("n0"), "it threw ValueError: not in the list");

    assertThat(transcript.lines(error).getLast()).contains("c1 -> n0", "\"message\":12,");
  }

  private static Finding finding(String text) {
    return new Finding(FindingKind.WRONG_REPLY_TYPE, Optional.of("n0"), text);
  }

  /** The request is sent {@code id} nanoseconds after the operations began. */
  private void exchange(int id, Body request, Body reply) {
    long time = 1000 + id;
    Packet asked = Packet.of(Message.request("c1", "n0", id, request));
    Packet answered = Packet.of(Message.reply("n0", "c1", id, reply));
    transcript.add(new Journal.Entry(2L * id, asked, time, time, Optional.empty()));
    transcript.add(new Journal.Entry(2L * id + 1, answered, time, time, Optional.empty()));
  }

  private void deliver(int id) {
    Packet packet = Packet.of(Message.send("n0", "n1", new Body.Broadcast(id)));
    transcript.add(new Journal.Entry(id, packet, 0, 0, Optional.empty()));
  }

  private static String line(int value) {
    return "n0 -> n1  {\"type\":\"broadcast\",\"message\":" + value + "}";
  }
}
