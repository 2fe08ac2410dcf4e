package glomers.workbench.journal;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RetransmissionCounterTest {
  private final RetransmissionCounter retries = new RetransmissionCounter();

  @Test
  void the_same_body_on_the_same_link_is_a_retransmission_whatever_its_ids() {
    send("n0", "n1", "{'type':'broadcast','msg_id':1,'message':7}");
    send("n0", "n1", "{'type':'broadcast','msg_id':2,'message':7}");
    send("n0", "n1", "{'type':'broadcast','message':7}");
    assertThat(retries.counts().retries()).isEqualTo(2);
    send("n0", "n2", "{'type':'broadcast','msg_id':3,'message':7}");
    send("n1", "n0", "{'type':'broadcast','msg_id':1,'message':7}");
    send("n0", "n1", "{'type':'broadcast','msg_id':4,'message':8}");
    assertThat(retries.counts().retries()).as("another way, or other words").isEqualTo(2);
  }

  @Test
  void messages_of_a_program_s_own_type_are_counted_too() {
    send("n0", "n1", "{'type':'gossip','msg_id':1,'seen':[1,2]}");
    send("n0", "n1", "{'type':'gossip','msg_id':2,'seen':[1,2]}");
    send("n0", "n1", "{'type':'gossip','msg_id':3,'seen':[1,2,3]}");
    assertThat(retries.counts().retries()).isEqualTo(1);
  }

  @Test
  void replies_and_requests_of_clients_are_not_retransmissions() {
    for (int i = 0; i < 2; i++) {
      send("n0", "n1", "{'type':'broadcast_ok','in_reply_to':1}");
      send("c1", "n0", "{'type':'broadcast','msg_id':1,'message':7}");
    }
    assertThat(retries.counts().retries()).isZero();
  }

  @Test
  void a_service_may_be_asked_again() {
    send("n0", "lin-kv", "{'type':'read','msg_id':1,'key':7}");
    send("n0", "lin-kv", "{'type':'read','msg_id':2,'key':7}");
    assertThat(retries.counts().retries()).isZero();
  }

  @Test
  void with_too_many_different_messages_the_counts_are_marked_incomplete() {
    RetransmissionCounter bounded = new RetransmissionCounter(2);
    for (int round = 0; round < 2; round++) {
      for (String sender : List.of("n0", "n1", "n2")) {
        bounded.sent(0, packet(sender, "n9", "{'type':'x'}"), 0);
      }
    }
    assertThat(bounded.counts()).isEqualTo(new RetransmissionCounter.Counts(2, false));
    assertThat(retries.counts().complete()).isTrue();
  }

  @Test
  void an_id_may_be_a_string() {
    send("n0", "n1", "{'type':'gossip','msg_id':'a-1','seen':[1]}");
    send("n0", "n1", "{'type':'gossip','msg_id':'a-2','seen':[1]}");
    assertThat(retries.counts().retries()).isEqualTo(1);
  }

  private void send(String src, String dest, String body) {
    retries.sent(0, packet(src, dest, body), 0);
  }
}
