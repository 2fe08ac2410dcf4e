package glomers.workbench.run.storm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.message.Packet;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RetransmissionsTest {
  private final Retransmissions retransmissions = new Retransmissions(TimeUnit.SECONDS.toNanos(6));
  private double seconds;

  @Test
  void two_recurring_messages_are_retransmissions_whatever_their_ids() throws Exception {
    for (int i = 0; i < 3; i++, seconds += 3) {
      send("n0", "n1", "{'type':'broadcast','msg_id':" + i + ",'message':1}");
      send("n0", "n1", "{'message':2,'type':'broadcast','msg_id':'x" + i + "'}");
    }
    assertThat(retransmissions.found().orElseThrow().messages())
        .extracting(Packet::dest)
        .containsExactly("n1", "n1");
  }

  @Test
  void a_request_that_was_never_answered_is_found() throws Exception {
    for (int i = 0; i < 4; i++, seconds += 3) {
      send("n0", "n1", "{'type':'broadcast','msg_id':1" + i + ",'message':1}");
      arrive("n1", "n0", "{'type':'broadcast_ok','in_reply_to':1" + i + "}");
      send("n0", "n1", "{'type':'broadcast','msg_id':2" + i + ",'message':2}");
    }
    assertThat(unanswered().orElseThrow().msgId()).hasValue(22);
    arrive("n1", "n0", "{'type':'broadcast_ok','in_reply_to':22}");
    assertThat(unanswered()).isEmpty();
  }

  @Test
  void an_answer_may_still_come_until_the_request_is_sent_again() throws Exception {
    for (int i = 0; i < 3; i++, seconds += 3) {
      send("n0", "n1", "{'type':'broadcast','msg_id':1" + i + ",'message':1}");
      send("n0", "n1", "{'type':'broadcast','msg_id':2" + i + ",'message':2}");
    }
    assertThat(unanswered()).isEmpty();
  }

  @Test
  void an_answer_that_comes_after_the_request_was_repeated_is_found() throws Exception {
    for (int i = 0; i < 12; i++, seconds += 0.5) {
      send("n0", "n1", "{'type':'broadcast','msg_id':" + (100 + i) + ",'message':1}");
      send("n0", "n1", "{'type':'broadcast','msg_id':" + (200 + i) + ",'message':2}");
    }
    send("n0", "n1", "{'type':'broadcast','msg_id':300,'message':1}");
    send("n0", "n1", "{'type':'broadcast','msg_id':301,'message':2}");
    seconds += 1;
    send("n0", "n1", "{'type':'broadcast','msg_id':302,'message':2}");
    seconds += 0.5;
    arrive("n1", "n0", "{'type':'broadcast_ok','in_reply_to':301}");
    assertThat(retransmissions.found().orElseThrow().late())
        .isEmpty(); // perhaps it was the last time
    seconds += 0.5;
    send("n0", "n1", "{'type':'broadcast','msg_id':303,'message':2}");
    Retransmissions.Late late = retransmissions.found().orElseThrow().late().orElseThrow();
    assertThat(late.request().msgId()).hasValue(301);
    assertThat(late.nanos()).isEqualTo(TimeUnit.MILLISECONDS.toNanos(1500));
  }

  /** The acknowledgements, which have no in_reply_to, are seen first. */
  @Test
  void who_sends_again_is_named_and_not_who_acknowledges() throws Exception {
    for (int i = 0; i < 16; i++, seconds += 0.5) {
      for (int value = 1; value <= 2; value++) {
        String told = "{'type':'tell','value':" + value + "}";
        if (i > 0) {
          send("n0", "n1", told);
        }
        arrive("n0", "n1", told);
        send("n1", "n0", "{'type':'seen','value':" + value + "}");
        arrive("n1", "n0", "{'type':'seen','value':" + value + "}");
      }
    }
    assertThat(retransmissions.found().orElseThrow().messages())
        .extracting(Packet::src)
        .containsOnly("n0");
  }

  @Test
  void one_recurring_message_may_be_a_heartbeat() throws Exception {
    for (int i = 0; i < 100; i++, seconds++) {
      send("n0", "n1", "{'type':'state','values':[1,2]}");
      send("n0", "n2", "{'type':'state','values':[1,3]}");
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  @Test
  void messages_of_two_types_in_turn_may_be_a_heartbeat_and_gossip() throws Exception {
    for (int i = 0; i < 100; i++, seconds++) {
      send("n0", "n1", "{'type':'alive'}");
      send("n0", "n1", "{'type':'state','values':[1,2]}");
      send("n0", "n1", "{'values':[1,2]}");
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  @Test
  void a_growing_state_is_not_a_retransmission() throws Exception {
    for (int value = 0; value < 100; value++) {
      for (int again = 0; again < 5; again++, seconds++) {
        send("n0", "n1", "{'type':'state','upto':" + value + "}");
      }
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  @Test
  void messages_with_a_counter_and_replies_are_not_retransmissions() throws Exception {
    for (int i = 0; i < 100; i++, seconds++) {
      send("n0", "n1", "{'type':'gossip','round':" + i + ",'values':[1]}");
      send("n0", "n1", "{'type':'got','in_reply_to':7,'value':1}");
      send("n0", "n1", "{'type':'got','in_reply_to':'a','value':2}");
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  @Test
  void messages_that_recur_at_long_intervals_are_retransmissions() throws Exception {
    for (int again = 0; again < 3; again++) {
      assertThat(retransmissions.found()).isEmpty();
      send("n0", "n1", "{'type':'broadcast','message':1}");
      send("n0", "n1", "{'type':'broadcast','message':2}");
      seconds += 3;
    }
    assertThat(retransmissions.found()).isPresent();
  }

  @Test
  void retries_are_no_endless_retransmission_while_an_acknowledgement_may_be_on_its_way()
      throws Exception {
    for (seconds = 0; seconds < 6; seconds += 0.5) {
      send("n0", "n1", "{'type':'broadcast','message':1}");
      send("n0", "n1", "{'type':'broadcast','message':2}");
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  private Optional<Packet> unanswered() {
    return retransmissions.found().orElseThrow().unanswered();
  }

  private void send(String src, String dest, String body) throws Exception {
    retransmissions.sent(packet(src, dest, body), (long) (seconds * 1e9));
  }

  private void arrive(String src, String dest, String body) throws Exception {
    retransmissions.arrived(packet(src, dest, body), (long) (seconds * 1e9));
  }

  private static Packet packet(String src, String dest, String body) throws Exception {
    String line = "{'src':'" + src + "','dest':'" + dest + "','body':" + body + "}";
    return Packet.parse(line.replace('\'', '"').getBytes(UTF_8));
  }
}
