package glomers.workbench.message;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SentMessagesTest {
  private static final int MOST = 1000;

  private final SentMessages messages = new SentMessages(MOST);

  @Test
  void a_message_is_known_by_its_link_and_its_body_without_ids() {
    send("n0", "n1", "{'type':'tell','msg_id':1,'value':7}", 10);
    SentMessage again = send("n0", "n1", "{'value':7,'type':'tell','msg_id':2}", 25);
    assertThat(again.count()).isEqualTo(2);
    assertThat(again.first()).isEqualTo(10);
    assertThat(again.last()).isEqualTo(25);
    assertThat(again.interval()).isEqualTo(15);
    assertThat(send("n0", "n2", "{'type':'tell','value':7}", 30).count()).isEqualTo(1);
    assertThat(send("n1", "n0", "{'type':'tell','value':7}", 30).count()).isEqualTo(1);
    assertThat(send("n0", "n1", "{'type':'tell','value':8}", 30).count()).isEqualTo(1);
  }

  @Test
  void replies_count_together_and_not_as_requests() {
    send("n0", "n1", "{'type':'tell','msg_id':1}", 0);
    send("n0", "n1", "{'type':'tell_ok','in_reply_to':1,'a':1}", 0);
    assertThat(send("n0", "n1", "{'type':'read_ok','in_reply_to':2}", 0).count()).isEqualTo(2);
    assertThat(send("n0", "n1", "{'type':'x','in_reply_to':3,'msg_id':2}", 0).count()).isOne();
    assertThat(messages.link("n0", "n1").requests()).isOne();
  }

  @Test
  void a_turn_is_a_message_after_a_different_one() {
    for (int i = 0; i < 3; i++) {
      send("n0", "n1", "{'type':'a'}", i);
      send("n0", "n1", "{'type':'a'}", i);
      send("n0", "n1", "{'type':'b'}", i);
    }
    assertThat(send("n0", "n1", "{'type':'a'}", 3).turns()).isEqualTo(4);
    assertThat(send("n0", "n1", "{'type':'b'}", 3).turns()).isEqualTo(4);
  }

  @Test
  void sendings_are_counted_since_a_time() {
    assertThat(send("n0", "n1", "{'type':'a'}", 1).countSince(0)).isOne();
    assertThat(send("n0", "n1", "{'type':'a'}", 2).countSince(0)).isEqualTo(2);
    assertThat(send("n0", "n1", "{'type':'a'}", 9).countSince(5)).isOne();
    assertThat(send("n0", "n1", "{'type':'a'}", 9).countSince(5)).isEqualTo(2);
  }

  @Test
  void too_many_messages_seem_to_be_new_until_old_ones_are_forgotten() {
    for (int time = 0; time < MOST; time++) {
      send("n0", "n1", "{'type':'a','value':" + time + "}", time);
    }
    assertThat(messages.isComplete()).isTrue();
    send("n0", "n1", "{'type':'b'}", MOST);
    assertThat(send("n0", "n1", "{'type':'b'}", MOST).count()).isOne();
    assertThat(messages.isComplete()).isFalse();
    messages.forgetBefore(500);
    send("n0", "n1", "{'type':'b'}", MOST);
    assertThat(send("n0", "n1", "{'type':'b'}", MOST).count()).isEqualTo(2);
    assertThat(send("n0", "n1", "{'type':'a','value':499}", MOST).count()).isOne();
    assertThat(send("n0", "n1", "{'type':'a','value':500}", MOST).count()).isEqualTo(2);
  }

  private SentMessage send(String src, String dest, String body, long now) {
    return messages.sent(packet(src, dest, body), now);
  }
}
