package glomers.workbench.explain;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.scenario.FaultKind;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A value that did not reach a node: which nodes had it, which sent it, and what stopped it. */
@Tag("golden")
class StuckValueTest {
  private static final String PASS = "{'type':'pass','value':7}";
  private static final String BROADCAST = "{'type':'broadcast','message':7}";

  @TempDir Path directory;

  @Test
  void a_late_value_that_was_stuck_hops_away_is_reported_with_the_link_the_partition_and_its_route()
      throws Exception {
    HandMade test =
        HandMade.nodes(4)
            .broadcast(7, "n3", 1000, 1001)
            .fault(FaultKind.PARTITION, "majority: n0 n1 | n2 n3", 500, 5000)
            .delivered("n3", "n2", 1001, 1001, PASS)
            .lost("n2", "n1", 1001, "partition 1", PASS)
            .lost("n2", "n1", 2001, "partition 1", PASS)
            .lost("n2", "n1", 3001, "partition 1", PASS)
            .lost("n2", "n1", 4001, "partition 1", PASS) // after the read: it doesn't count
            .delivered("n2", "n1", 5001, 5001, PASS)
            .delivered("n1", "n0", 5001, 5002, PASS)
            .read("n0", 3500)
            .end()
            .read("n0", 9000, 7L);
    assertGolden("stuck-hops-away", test.sentences(7, directory));
  }

  @Test
  void the_stopped_messages_are_named_even_if_a_later_one_arrived_in_time() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .fault(FaultKind.PARTITION, "n0 | n1", 500, 3500)
            .lost("n0", "n1", 1001, "partition 1", PASS)
            .lost("n0", "n1", 2001, "partition 1", PASS)
            .lost("n0", "n1", 3001, "partition 1", PASS)
            .delivered("n0", "n1", 4001, 4001, PASS)
            .read("n1", 5000)
            .end()
            .read("n1", 9000, 7L);
    assertThat(String.join(" ", test.why(7, directory)))
        .containsSubsequence("at 1.001 s", "another 2 times", "stopped them all", "at 4.001 s");
  }

  /** The reads of n1 begin with a zero that it made up. */
  @Test
  void if_no_node_sent_another_anything_nobody_sent_the_value() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(0, "n0", 1000, 1001)
            .broadcast(7, "n0", 2000, 2001)
            .end()
            .read("n0", 9000, 0L, 7L)
            .read("n1", 9000, 0L);
    assertThat(test.why(7, directory).get(0)).startsWith("Nobody sent it to n1");
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 48})
  void nobody_sent_it_again_however_many_messages_were_lost(int messages) throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .fault(FaultKind.PARTITION, "n0 | n1", 500, 5000);
    for (int i = 0; i < messages; i++) {
      test.lost("n0", "n1", 1001 + i, "partition 1", PASS);
    }
    assertGolden(
        "lost-messages-" + messages,
        test.end().read("n0", 9000, 7L).read("n1", 9000).why(7, directory));
  }

  @ParameterizedTest
  @ValueSource(strings = {"n0", "n2"})
  void only_a_sender_that_stopped_is_said_not_to_have_sent_it_again(String sender)
      throws Exception {
    HandMade test =
        HandMade.nodes(3)
            .broadcast(7, "n0", 1000, 1001)
            .fault(FaultKind.PARTITION, "n0 n2 | n1", 500, 5000)
            .delivered("n0", "n2", 1001, 1001, PASS)
            .lost("n0", "n1", 1001, "partition 1", PASS)
            .delivered(sender, "n1", 5001, 5001, PASS)
            .read("n1", 3500)
            .end()
            .read("n1", 9000, 7L);

    assertGolden("later-sent-by-" + sender, test.why(7, directory));
  }

  @Test
  void an_ignored_reply_is_timed_from_its_own_request() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .delivered("n1", "n0", 2000, 2100, "{'type':'pull','msg_id':1}")
            .delivered("n1", "n0", 2010, 2110, "{'type':'pull','msg_id':2}")
            .delivered("n0", "n1", 2120, 2220, "{'type':'pull_ok','in_reply_to':1,'all':[7]}")
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000);

    assertGolden("ignored-reply", test.why(7, directory));
  }

  @Test
  void a_quick_reply_raises_no_question_about_a_timeout() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .delivered("n1", "n0", 2000, 2002, "{'type':'pull','msg_id':1}")
            .delivered("n0", "n1", 2002, 2004, "{'type':'pull_ok','in_reply_to':1,'all':[7]}")
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000);
    assertThat(String.join(" ", test.why(7, directory))).doesNotContain("in a reply");
  }

  @Test
  void many_causes_are_shortened_in_the_middle() {
    List<String> why = List.of("abcdefghijklmn".split("", 0));

    assertThat(new Explanation(7, "lost", List.of(), why).briefly())
        .containsExactly("a", "b", "c", "d", "e", "f", "… 5 lines omitted …", "l", "m", "n");
  }

  @Test
  void a_message_without_a_value_may_stand_for_0_and_for_no_other_value() throws Exception {
    for (long value : new long[] {0, 7}) {
      HandMade test =
          HandMade.nodes(2)
              .broadcast(value, "n0", 1000, 1001)
              .underWay("n0", "n1", 1001, "{\"type\":\"broadcast\",\"msg_id\":1}")
              .end()
              .read("n0", 9000, value)
              .read("n1", 9000);
      assertGolden("omitted-value-" + value, test.why(value, directory));
    }
  }

  @Test
  void a_lost_message_that_may_stand_for_0_was_not_sent_again() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(0, "n0", 1000, 1001)
            .fault(FaultKind.PARTITION, "one: n0 | n1", 500, 5000)
            .lost("n0", "n1", 1001, "partition 1", "{\"type\":\"copy\"}")
            .end()
            .read("n0", 9000, 0L)
            .read("n1", 9000);
    assertThat(String.join(" ", test.why(0, directory)))
        .contains("omitempty", "Nobody sent it to n1 again.");
  }

  @Test
  void a_heartbeat_does_not_stand_for_0_because_nodes_without_the_value_send_it_too()
      throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(0, "n0", 1000, 1001)
            .delivered("n0", "n1", 2000, 2000, "{\"type\":\"alive\"}")
            .delivered("n1", "n0", 2001, 2001, "{\"type\":\"alive\"}")
            .end()
            .read("n0", 9000, 0L)
            .read("n1", 9000);
    assertGolden("heartbeat", test.why(0, directory));
  }

  /** The read comes between the hops: the last message is in flight, and was not the cause. */
  @Test
  void a_late_value_that_had_just_crossed_the_cut_is_reported_with_what_delayed_it_before()
      throws Exception {
    HandMade test =
        HandMade.nodes(3)
            .broadcast(7, "n2", 1000, 1001)
            .fault(FaultKind.PARTITION, "one: n2 | n0 n1", 500, 5000)
            .lost("n2", "n1", 1001, "partition 1", PASS)
            .delivered("n2", "n1", 5001, 5002, PASS)
            .delivered("n1", "n0", 5002, 5004, PASS)
            .read("n0", 5003)
            .end()
            .read("n0", 9000, 7L);
    assertGolden("just-crossed-the-cut", test.why(7, directory));
  }

  @Test
  void whether_a_node_was_not_read_again_or_its_later_reads_failed_is_told_apart()
      throws Exception {
    assertGolden("not-read-again", stuck().end().read("n0", 9000, 7L).why(7, directory));
    assertGolden(
        "later-read-failed",
        stuck().failedRead("n1", 8000, 11).end().read("n0", 9000, 7L).why(7, directory));
  }

  /** The lost message need not carry the value. */
  @Test
  void a_sender_that_is_silent_since_a_partition_stopped_its_last_message_is_reported_with_it()
      throws Exception {
    String sync = "{'type':'sync','values':[],'msg_id':3}";
    HandMade test =
        HandMade.nodes(3)
            .fault(FaultKind.PARTITION, "one: n2 | n0 n1", 100, 5000)
            .delivered("n0", "n1", 200, 200, sync)
            .lost("n2", "n1", 400, "partition 1", sync)
            .broadcast(7, "n2", 1000, 1001)
            .read("n0", 3000)
            .delivered("n2", "n1", 3400, 3400, PASS)
            .delivered("n1", "n0", 3401, 3401, PASS)
            .end()
            .read("n0", 9000, 7L);
    assertGolden("silent-sender", test.why(7, directory));
  }

  /** The answer of n2 has the id that the lost message to n1 had. */
  @Test
  void a_msg_id_that_another_node_answered_is_named_without_a_guess() throws Exception {
    for (boolean isShared : List.of(false, true)) {
      String ofAnother = isShared ? "1" : "2";
      HandMade test =
          HandMade.nodes(3)
              .broadcast(7, "n0", 1000, 1001)
              .lost("n0", "n1", 1001, "loss 1", "{'type':'pass','value':7,'msg_id':1}")
              .delivered(
                  "n0", "n2", 1001, 1002, "{'type':'pass','value':7,'msg_id':" + ofAnother + "}")
              .delivered(
                  "n2", "n0", 1002, 1003, "{'type':'pass_ok','in_reply_to':" + ofAnother + "}")
              .end()
              .read("n1", 9000);

      assertThat(test.why(7, directory).toString()).doesNotContain("Perhaps"); // it may never retry
      assertGolden("id-shared-with-peer-" + isShared, test.why(7, directory));
    }
  }

  /** n1 answers what n0 sent it before, with the id that the lost message had, too. */
  @Test
  void an_answer_to_an_earlier_request_may_have_counted_if_both_shared_a_msg_id() throws Exception {
    for (boolean isShared : List.of(false, true)) {
      String earlier = "'msg_id':" + (isShared ? "1" : "2") + "}";
      HandMade test =
          HandMade.nodes(2)
              .delivered("n0", "n1", 500, 900, "{'type':'hello'," + earlier)
              .broadcast(7, "n0", 1000, 1001)
              .lost("n0", "n1", 1001, "loss 1", "{'type':'pass','value':7,'msg_id':1}")
              .delivered(
                  "n1",
                  "n0",
                  1002,
                  1003,
                  "{'type':'ok'," + earlier.replace("msg_id", "in_reply_to"))
              .end()
              .read("n1", 9000);
      assertGolden("id-shared-with-earlier-" + isShared, test.why(7, directory));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6})
  void the_shared_msg_id_may_be_that_of_any_attempt(int attempts) throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .delivered("n0", "n1", 500, 900, "{'type':'hello','msg_id':1}")
            .broadcast(7, "n0", 1000, 1001);
    for (int id = 1; id <= attempts; id++) {
      test.lost("n0", "n1", 1000 + id, "loss 1", "{'type':'pass','value':7,'msg_id':" + id + "}");
    }
    test.delivered("n1", "n0", 1100, 1101, "{'type':'ok','in_reply_to':1}").end().read("n1", 9000);
    assertGolden("id-shared-attempts-" + attempts, test.why(7, directory));
  }

  /** The workbench reads the last line of a process only after it has killed the process. */
  @Test
  void a_message_that_is_read_during_a_crash_was_sent_before_it() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .crash("n0", 2000, 2100)
            .lost("n0", "n1", 2001, "loss 1", PASS)
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000);
    assertGolden("read-during-crash", test.why(7, directory));
  }

  /** A read of n1 lacks the value, which never comes there. */
  private static HandMade stuck() {
    return HandMade.nodes(2)
        .broadcast(7, "n0", 1000, 1001)
        .lost("n0", "n1", 1001, "loss 1", PASS)
        .read("n1", 3000);
  }

  @Test
  void of_many_links_those_on_the_route_come_first_and_the_rest_are_counted() throws Exception {
    HandMade test =
        HandMade.nodes(6)
            .broadcast(7, "n0", 1000, 1001)
            .lost("n0", "n1", 1001, "loss 1", PASS)
            .lost("n0", "n2", 1001, "loss 1", PASS)
            .lost("n0", "n3", 1001, "loss 1", PASS)
            .lost("n0", "n4", 1001, "loss 1", PASS)
            .delivered("n0", "n4", 5001, 5001, PASS)
            .delivered("n4", "n5", 5001, 5002, PASS)
            .read("n5", 3000)
            .end()
            .read("n5", 9000, 7L);
    assertGolden("many-links", test.why(7, directory));
  }

  @Test
  void of_a_long_route_the_last_hops_are_listed() throws Exception {
    HandMade test = HandMade.nodes(27).broadcast(7, "n0", 1000, 1001).read("n26", 1500);
    for (int hop = 1; hop <= 26; hop++) {
      test.delivered("n" + (hop - 1), "n" + hop, 2000 + hop, 2000 + hop, PASS);
    }
    assertGolden("long-route", test.end().read("n26", 9000, 7L).why(7, directory));
  }

  @Test
  void a_lost_value_that_no_node_forwarded_is_reported_once_for_all_nodes_without_it()
      throws Exception {
    HandMade test =
        HandMade.nodes(4)
            .broadcast(7, "n0", 1000, 1001)
            .delivered("n0", "n1", 1001, 1001, BROADCAST)
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000, 7L)
            .read("n2", 9000)
            .read("n3", 9000);
    assertGolden("not-forwarded", test.sentences(7, directory));
  }

  @Test
  void if_no_message_reached_one_node_the_nodes_behind_it_are_reported_without_repeating_that()
      throws Exception {
    HandMade test =
        HandMade.nodes(3)
            .broadcast(7, "n0", 1000, 1001)
            .fault(FaultKind.ONE_WAY, "n0 -> n1", 500, 2000)
            .lost("n0", "n1", 1001, "one-way 1", BROADCAST)
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000)
            .read("n2", 9000);
    assertGolden("nodes-behind", test.why(7, directory));
  }

  @Test
  void each_kind_of_fault_that_stopped_a_message_is_described_in_its_own_words() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .fault(FaultKind.LOSS, "20% of the messages", 500, 2000)
            .lost("n0", "n1", 1100, "loss 1", BROADCAST)
            .lost("n0", "n1", 1200, "unread input", BROADCAST)
            .underWay("n0", "n1", 8999, BROADCAST)
            .end()
            .read("n0", 9000, 7L)
            .read("n1", 9000);
    assertGolden("kinds-of-fault", test.why(7, directory));
  }

  @Test
  void a_message_that_was_slowed_or_reached_a_paused_node_is_reported_so() throws Exception {
    HandMade test =
        HandMade.nodes(3)
            .broadcast(7, "n0", 1000, 1001)
            .fault(FaultKind.PAUSE, "n1 n2", 900, 6000)
            .fault(FaultKind.SLOW, "tenfold", 1000, 2000)
            .delivered("n0", "n1", 1001, 1101, BROADCAST)
            .read("n2", 3000)
            .delivered("n1", "n2", 6000, 6100, BROADCAST)
            .end()
            .read("n2", 9000, 7L);
    assertGolden("paused-relay", test.why(7, directory));
  }

  @Test
  void a_message_in_flight_at_the_deadline_is_reported_with_what_delayed_it() throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .fault(FaultKind.SLOW, "tenfold", 1000, 2000)
            .delivered("n0", "n1", 1001, 3001, BROADCAST)
            .read("n1", 2000)
            .end()
            .read("n1", 9000, 7L);
    assertGolden("in-flight", test.why(7, directory));
  }

  @Test
  void duplicates_of_a_message_count_as_one_and_one_that_arrived_was_not_stopped()
      throws Exception {
    HandMade test =
        HandMade.nodes(2)
            .broadcast(7, "n0", 1000, 1001)
            .fault(FaultKind.DUPLICATE, "50% of the messages", 500, 2000)
            .fault(FaultKind.LOSS, "50% of the messages", 500, 2000)
            .lost("n0", "n1", 1001, "loss 1", BROADCAST)
            .copy()
            .delivered("n0", "n1", 1001, 4001, BROADCAST)
            .lost("n0", "n1", 1500, "loss 1", BROADCAST)
            .copy()
            .lost("n0", "n1", 1500, "loss 1", BROADCAST)
            .read("n1", 3000)
            .end()
            .read("n1", 9000, 7L);
    assertGolden("duplicates", test.why(7, directory));
  }

  @Test
  void a_value_with_two_origins_is_reported_with_both() throws Exception {
    HandMade test =
        HandMade.nodes(3)
            .broadcast(7, "n0", 1000, 1001)
            .unacknowledged(7, "n1", 2000, "net-timeout")
            .read("n2", 3000)
            .delivered("n1", "n2", 4000, 4000, BROADCAST)
            .end()
            .read("n2", 9000, 7L);
    assertGolden("two-origins", test.sentences(7, directory));
  }
}
