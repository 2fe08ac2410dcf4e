package glomers.workbench.run.storm;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.message.Packet;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetransmissionsTest {
  private final Retransmissions retransmissions = new Retransmissions(TimeUnit.SECONDS.toNanos(6));
  private double seconds;

  @Test
  void two_recurring_messages_are_retransmissions_whatever_their_ids() {
    for (int i = 0; i < 3; i++, seconds += 3) {
      send("n0", "n1", "{'type':'broadcast','msg_id':" + i + ",'message':1}");
      send("n0", "n1", "{'message':2,'type':'broadcast','msg_id':'x" + i + "'}");
    }
    assertThat(retransmissions.found().orElseThrow().messages())
        .extracting(Packet::dest)
        .containsExactly("n1", "n1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'msg_id':#     | {'type':'odd','in_reply_to':#}      | . n1 replied to the first with {'type':'odd','in_reply_to':24}
          'msg_id':'x#'  | {'type':'ok','in_reply_to':'x#'}    | . n1 replied to the first with {'type':'ok','in_reply_to':'x24'}
          'msg_id':@     | {'type':'ok','in_reply_to':@}       | . n1 replied to the first with {'type':'ok','in_reply_to':1}
          'msg_id':@     | {'type':'ack'}                      | . Meanwhile, n1 sent n0 {'type':'ack'}
          'msg_id':5     | {'type':'ok','in_reply_to':5}       | . Meanwhile, n1 sent n0 {'type':'ok','in_reply_to':5}
          'msg_id':#     | {'type':'ok','in_reply_to':9#}      | . The test ended without a reply to the first message's msg_id. Meanwhile, n1 sent n0 {'type':'ok','in_reply_to':924}
          'msg_id':#     | {'type':'ack'}                      | . The test ended without a reply to the first message's msg_id. Meanwhile, n1 sent n0 {'type':'ack'}
          'msg_id':#     | {'type':'tell'} {'type':'ack'}      | . The test ended without a reply to the first message's msg_id. Meanwhile, n1 sent n0 {'type':'ack'}
          'msg_id':#     | {'type':'ack'} {'in_reply_to':#}    | . n1 replied to the first with {'in_reply_to':24}
          'msg_id':#     |                                     | . n1 did not answer this copy of the first message
          'from':'n0'    | {'type':'ack'}                      | . Meanwhile, n1 sent n0 {'type':'ack'}
          'from':'n0'    |                                     | . These messages have no msg_id, and n1 sent nothing back
          """)
  void what_came_back_is_quoted(String field, String answers, String expected) {
    for (int id = 0; id < 32; id++) {
      int round = id / 2;
      seconds = round * 0.5;
      int value = id % 2 + 1;
      String number = "" + id;
      UnaryOperator<String> filled = text -> text.replace("#", number).replace("@", "" + value);
      deliver("n0", "n1", filled.apply("{'type':'tell','value':@," + field + "}"));
      deliver("n2", "n0", filled.apply("{'type':'ok','in_reply_to':#}"));
      for (String answer : answers == null ? new String[0] : answers.split(" ")) {
        deliver("n1", "n0", filled.apply(answer));
      }
    }
    assertThat(response().replace('"', '\'')).isEqualTo(expected);
  }

  @Test
  void an_answer_may_still_come_until_the_request_has_arrived_and_is_sent_again() {
    repeatUntilFollowed();
    arrive("n0", "n1", "{'type':'tell','msg_id':300,'value':1}");
    assertThat(response()).isEmpty();
    resendAfter(0.5);
    assertThat(response()).isEqualTo(". n1 did not answer this copy of the first message");
  }

  @Test
  void a_request_that_has_not_arrived_is_not_called_unanswered() {
    repeatUntilFollowed();
    resendAfter(0.5);
    assertThat(response()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"0.07, false", "0.07, true", "1.20, true"})
  void a_late_reply_is_a_possible_cause_beside_a_relay(String delay, boolean getsCopy) {
    repeatUntilFollowed();
    arrive("n0", "n1", "{'type':'tell','msg_id':300,'value':1}");
    if (getsCopy) {
      deliver("n2", "n0", "{'type':'tell','msg_id':7,'value':1}");
    }
    resendAfter(0.01);
    seconds = 6 + Double.parseDouble(delay);
    deliver("n1", "n0", "{'type':'ok','in_reply_to':300}");
    assertThat(response()).as("the reply may have ended the retries").doesNotContain("late");
    resendAfter(0.5);
    String advice = " after " + delay + " s. Check whether your code ignores replies";
    assertThat(response()).contains(advice);
    assertThat(response().contains("passes on a value")).isEqualTo(getsCopy);
  }

  @Test
  void a_slow_reply_has_its_delay_and_a_peer_that_also_retries_suggests_no_relay() {
    repeatUntilFollowed();
    arrive("n0", "n1", "{'type':'tell','msg_id':300,'value':1}");
    deliver("n1", "n0", "{'type':'tell','msg_id':7,'value':1}");
    seconds = 7.2;
    deliver("n1", "n0", "{'type':'ok','in_reply_to':300}");
    resendAfter(0.8);
    assertThat(response()).contains(" after 1.20 s").doesNotContain("passes on a value");
  }

  /** The copies share an id, so the records don't show whether the reply is late. */
  @Test
  void a_sender_that_also_got_its_own_message_hears_of_both_causes() {
    for (int round = 0; round < 16; round++, seconds += 0.5) {
      for (int value = 1; value <= 2; value++) {
        deliver("n0", "n1", "{'type':'tell','msg_id':%s,'value':%1$s}".formatted(value));
        deliver("n1", "n0", "{'type':'ok','in_reply_to':" + value + "}");
      }
      deliver("n2", "n0", "{'type':'tell','msg_id':7,'value':1}");
    }
    assertThat(response()).contains("your code ignores this reply", "passes on a value");
  }

  @Test
  void a_delayed_acknowledgement_is_quoted_instead_of_an_earlier_heartbeat() {
    repeatUntilFollowed();
    arrive("n0", "n1", "{'type':'tell','msg_id':300,'value':1}");
    seconds += 0.1;
    deliver("n1", "n0", "{'type':'alive','node':'n1'}");
    deliver("n1", "n0", "{'type':'ack','values':[1,2]}");
    assertThat(response()).contains("ack").doesNotContain("alive");
  }

  /** The acknowledgements, which have no in_reply_to, are seen first. */
  @Test
  void who_sends_again_is_named_and_not_who_acknowledges() {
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
  void acknowledgements_that_a_timer_delays_are_not_taken_for_the_retries() {
    for (int i = 0; i < 16; i++, seconds += 0.1) {
      deliver("n0", "n1", "{'type':'tell','value':1}");
      deliver("n0", "n1", "{'type':'tell','value':2}");
      seconds += 0.4;
      deliver("n1", "n0", "{'type':'ack','value':1}");
      deliver("n1", "n0", "{'type':'ack','value':2}");
    }
    assertThat(retransmissions.found().orElseThrow().messages())
        .extracting(Packet::type)
        .containsOnly("tell");
  }

  @Test
  void one_recurring_message_may_be_a_heartbeat() {
    for (int i = 0; i < 100; i++, seconds++) {
      send("n0", "n1", "{'type':'state','values':[1,2]}");
      send("n0", "n2", "{'type':'state','values':[1,3]}");
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  @Test
  void messages_of_two_types_in_turn_may_be_a_heartbeat_and_gossip() {
    for (int i = 0; i < 100; i++, seconds++) {
      send("n0", "n1", "{'type':'alive'}");
      send("n0", "n1", "{'type':'state','values':[1,2]}");
      send("n0", "n1", "{'values':[1,2]}");
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  @Test
  void a_growing_state_is_not_a_retransmission() {
    for (int value = 0; value < 100; value++) {
      for (int again = 0; again < 5; again++, seconds++) {
        send("n0", "n1", "{'type':'state','upto':" + value + "}");
      }
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  @Test
  void messages_with_a_counter_and_replies_are_not_retransmissions() {
    for (int i = 0; i < 100; i++, seconds++) {
      send("n0", "n1", "{'type':'gossip','round':" + i + ",'values':[1]}");
      send("n0", "n1", "{'type':'got','in_reply_to':7,'value':1}");
      send("n0", "n1", "{'type':'got','in_reply_to':'a','value':2}");
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  @Test
  void messages_that_recur_at_long_intervals_are_retransmissions() {
    for (int again = 0; again < 3; again++) {
      assertThat(retransmissions.found()).isEmpty();
      send("n0", "n1", "{'type':'broadcast','message':1}");
      send("n0", "n1", "{'type':'broadcast','message':2}");
      seconds += 3;
    }
    assertThat(retransmissions.found()).isPresent();
  }

  @Test
  void retries_are_no_endless_retransmission_while_an_acknowledgement_may_be_on_its_way() {
    for (seconds = 0; seconds < 6; seconds += 0.5) {
      send("n0", "n1", "{'type':'broadcast','message':1}");
      send("n0", "n1", "{'type':'broadcast','message':2}");
    }
    assertThat(retransmissions.found()).isEmpty();
  }

  /** Repeats two messages for six seconds. The last copy of the first has the id 300. */
  private void repeatUntilFollowed() {
    for (int round = 0; round <= 12; round++) {
      seconds = round * 0.5;
      send("n0", "n1", "{'type':'tell','msg_id':" + (288 + round) + ",'value':1}");
      send("n0", "n1", "{'type':'tell','msg_id':" + round + ",'value':2}");
    }
  }

  private void resendAfter(double delay) {
    seconds += delay;
    send("n0", "n1", "{'type':'tell','msg_id':" + (long) (seconds * 1000) + ",'value':1}");
  }

  private String response() {
    return retransmissions.found().orElseThrow().response();
  }

  private void deliver(String src, String dest, String body) {
    send(src, dest, body);
    arrive(src, dest, body);
  }

  private void send(String src, String dest, String body) {
    retransmissions.sent(packet(src, dest, body), (long) (seconds * 1e9));
  }

  private void arrive(String src, String dest, String body) {
    retransmissions.arrived(packet(src, dest, body), (long) (seconds * 1e9));
  }
}
