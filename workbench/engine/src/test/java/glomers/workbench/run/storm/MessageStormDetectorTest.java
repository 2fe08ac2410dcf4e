package glomers.workbench.run.storm;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessages;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class MessageStormDetectorTest {
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private Optional<String> storm = Optional.empty();
  private String node;
  private long now;
  private long clientMessages;
  private SentMessages messages;
  private MessageStormDetector watch = detector(false, false);

  private MessageStormDetector detector(boolean strict, boolean realTime) {
    messages = new SentMessages(10_000);
    return new MessageStormDetector(
        5,
        strict,
        realTime,
        messages,
        () -> clientMessages,
        found -> {
          storm = storm.or(() -> Optional.of(found.message()));
          node = found.node().orElseThrow();
        });
  }

  @Test
  void a_message_that_two_nodes_send_back_and_forth_is_a_storm_and_a_link_is_named() {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      send("n0", "n1", 3);
      send("n1", "n0", 3);
    }
    assertThat(storm.orElseThrow())
        .containsPattern("The link n0 -> n1 carried it at least \\d+ times in 0\\.1 s: ")
        .contains("{\"type\":\"broadcast\",\"message\":3}");
  }

  @ParameterizedTest
  @CsvSource({"values, [], false", "values, [3], false", "count, 3, false", "value, 3, true"})
  void only_a_message_of_one_value_is_said_to_be_passed_on(
      String field, String json, boolean isSaid) throws Exception {
    String body = "{'type':'all','msg_id':1,'%s':%s}".formatted(field, json);
    for (int i = 0; i < 6000 && storm.isEmpty(); i++) {
      deliver(packet("n" + i % 2, "n" + (1 - i % 2), body));
    }
    assertThat(storm.orElseThrow()).contains("The link n0 -> n1 carried it");
    assertThat(storm.orElseThrow().contains("The usual cause")).isEqualTo(isSaid);
  }

  @Test
  void a_value_that_circles_in_both_directions_is_not_said_to_be_sent_back() {
    List<String> ring = List.of("n0", "n1", "n2", "n0");
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      for (int hop = 0; hop < 3; hop++) {
        send(ring.get(hop), ring.get(hop + 1), 3);
        send(ring.get(3 - hop), ring.get(2 - hop), 3);
      }
    }
    assertThat(storm.orElseThrow()).containsOnlyOnce(" -> ").contains("The usual cause");
  }

  @Test
  void a_node_that_sends_on_to_itself_is_a_loop_of_its_own() {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      send("n2", "n2", 3);
    }
    assertThat(storm.orElseThrow()).contains("The link n2 -> n2 carried");
  }

  @Test
  void a_node_that_retries_too_often_causes_a_storm_without_a_loop() {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      send("n0", "n1", 3);
    }
    assertThat(storm.orElseThrow())
        .startsWith("n0 sent n1 the same message at least ")
        .contains(" s: {")
        .doesNotContain("received")
        .endsWith("}. Wait between retries (500 ms, for example)");
  }

  @ParameterizedTest
  @CsvSource({"1, once", "2, 2 times"})
  void a_node_that_got_the_message_is_said_to_have_got_it_less_often(int times, String words) {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      send("n0", "n1", 3);
      if (i >= 900 && i < 900 + times) {
        send("n2", "n0", 3);
      }
    }
    assertThat(storm.orElseThrow())
        .contains(" s, and received that message itself at least " + words + ": {");
  }

  @Test
  void nodes_that_retry_too_often_across_a_cut_link_pass_nothing_on() {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      sent(Packet.of(Message.send("n0", "n1", new Body.Broadcast(3))));
      sent(Packet.of(Message.send("n1", "n0", new Body.Broadcast(3))));
    }
    assertThat(storm.orElseThrow())
        .containsPattern("n\\d sent n\\d the same message at least")
        .doesNotContain("received")
        .endsWith("}. Wait between retries (500 ms, for example)");
  }

  @Test
  void a_request_that_is_repeated_after_each_reply_is_not_passed_on() {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      for (List<String> link : List.of(List.of("n0", "n1"), List.of("n1", "n0"))) {
        sent(Packet.of(Message.request(link.get(0), link.get(1), i, new Body.Broadcast(3))));
        deliver(Packet.of(Message.reply(link.get(1), link.get(0), i, new Body.BroadcastOk())));
      }
    }
    assertThat(storm.orElseThrow())
        .containsPattern("n(\\d) resends the same message to n(\\d) after n\\2 has replied")
        .endsWith("}. Once a message is acknowledged, stop sending it");
  }

  /** A process answers what it passes on, and so an answer may be the last that its peer got. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void requests_that_are_passed_on_and_answered_go_round(boolean answerIsLast) {
    watch = detector(false, true);
    List<List<String>> links = List.of(List.of("n0", "n1"), List.of("n1", "n0"));
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      for (List<String> link : links) {
        deliver(Packet.of(Message.request(link.get(0), link.get(1), i, new Body.Broadcast(3))));
      }
      for (List<String> link : answerIsLast ? links : List.<List<String>>of()) {
        watch.delivering(
            Packet.of(Message.reply(link.get(1), link.get(0), i, new Body.BroadcastOk())), now);
      }
    }
    assertThat(storm.orElseThrow()).contains("passes on a value that it already had");
  }

  @Test
  void who_acknowledges_what_another_node_sends_without_end_is_not_to_blame() {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      send("n0", "n1", i % 1500);
      acknowledge("n1", "n0");
    }
    assertThat(node).isEqualTo("n0");
    assertThat(storm.orElseThrow())
        .startsWith("n0 kept sending messages to n1, which answered at least ")
        .contains("The last message that n1 received was {\"type\":\"broadcast\",\"message\":")
        .contains(" s with {\"type\":\"broadcast_ok\"}. The last")
        .endsWith("}");
  }

  @Test
  void acknowledgements_that_go_round_are_replies_to_replies() {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      acknowledge("n0", "n1");
      acknowledge("n1", "n0");
    }
    assertThat(storm.orElseThrow())
        .startsWith("nodes are replying to replies")
        .doesNotContain("value");
  }

  /** The acknowledgements reach the limit first, because the message changes once. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void a_node_that_resends_at_each_acknowledgement_is_named(boolean bothDo) {
    watch = detector(true, true);
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      send("n0", "n1", i < 10 ? 3 : 4);
      acknowledge("n1", "n0");
      if (bothDo) {
        send("n1", "n0", i < 10 ? 5 : 6);
        acknowledge("n0", "n1");
      }
    }
    assertThat(node).isEqualTo("n0");
    assertThat(storm.orElseThrow())
        .startsWith("n0 sent n1 the same message at least")
        .contains("\"message\":4")
        .doesNotContain("broadcast_ok", "received");
  }

  private void acknowledge(String src, String dest) {
    deliver(Packet.of(Message.send(src, dest, new Body.BroadcastOk())));
  }

  /** Each node sends all its values again, a hundred times a second. */
  @ParameterizedTest
  @ValueSource(ints = {3, 50})
  void equal_acknowledgements_without_ids_that_cross_are_no_storm(int values) {
    for (int round = 0; round < 1000; round++) {
      now += 10 * MILLI;
      for (int value = 0; value < values; value++) {
        for (List<String> link : List.of(List.of("n0", "n1"), List.of("n1", "n0"))) {
          send(link.get(0), link.get(1), value);
          acknowledge(link.get(1), link.get(0));
        }
      }
    }
    assertThat(storm).isEmpty();
    assertThat(watch.suspected(now)).isEmpty();
  }

  /** As processes do on a busy machine. */
  @Test
  void acknowledgements_that_come_seconds_later_are_no_storm() {
    watch = detector(false, true);
    for (int round = 0; round < 2000; round++) {
      now += 10 * MILLI;
      for (int value = 0; value < 20; value++) {
        send("n0", "n1", value);
        if (round > 400) {
          sent(Packet.of(Message.send("n1", "n0", new Body.BroadcastOk())));
          send("n0", "n1", 20 + value);
        }
      }
    }
    assertThat(storm).isEmpty();
  }

  @Test
  void only_a_strict_test_asks_for_a_pause_before_the_first_answer() {
    for (boolean strict : List.of(false, true)) {
      watch = detector(strict, false);
      for (int i = 0; i < 400; i++) {
        now += 2 * MILLI;
        sent(Packet.of(Message.send("n0", "n1", new Body.Broadcast(3))));
      }
      assertThat(storm.isPresent()).isEqualTo(strict);
    }
    assertThat(storm.orElseThrow()).contains("at least 201 times in 0.4 s: {");
  }

  @Test
  void a_strict_test_takes_neither_a_heartbeat_nor_a_late_burst_for_a_storm() {
    watch = detector(true, false);
    for (int i = 0; i < 500; i++) {
      now += 11 * MILLI;
      send("n0", "n1", 3);
    }
    for (int i = 0; i < 300; i++) {
      send("n0", "n1", 3); // a timer that catches up after a pause
    }
    assertThat(storm).isEmpty();
  }

  @Test
  void many_values_each_sent_a_few_times_are_not_a_storm() {
    for (int value = 0; value < 20_000; value++) {
      now += MILLI / 10;
      for (int again = 0; again < 4; again++) {
        send("n0", "n1", value);
        send("n1", "n0", value);
      }
    }
    assertThat(storm).isEmpty();
  }

  @Test
  void a_heartbeat_every_ten_milliseconds_is_not_a_storm() {
    for (int i = 0; i < 5000; i++) {
      now += 10 * MILLI;
      send("n0", "n1", 3);
      send("n1", "n0", 3);
    }
    assertThat(storm).isEmpty();
  }

  @Test
  void messages_in_proportion_to_client_requests_are_not_a_storm() {
    for (int i = 0; i < 20_000; i++) {
      clientMessages += 2;
      send("n0", "n1", 3); // for example a read that is passed on
    }
    assertThat(storm).isEmpty();
  }

  @Test
  void equal_replies_are_not_a_storm() {
    for (int i = 0; i < 20_000; i++) {
      sent(Packet.of(Message.reply("n0", "n1", i, new Body.BroadcastOk())));
    }
    assertThat(storm).isEmpty();
  }

  @Test
  void a_storm_is_found_among_more_messages_than_are_kept() {
    for (int i = 0; i < 30_000; i++) {
      now = i * 100_000L; // 3 s
      send("n0", "n1", i);
    }
    for (int i = 0; i < 30_000 && storm.isEmpty(); i++) {
      now += 200_000;
      send("n0", "n1", 7_000_000);
      send("n1", "n0", 7_000_000);
    }
    assertThat(storm.orElseThrow()).contains("7000000");
  }

  @Test
  void too_many_messages_at_one_time_are_a_storm_whatever_their_bodies() {
    for (int i = 0; i < 200_000 && storm.isEmpty(); i++) {
      send("n0", "n1", i);
    }
    assertThat(storm.orElseThrow())
        .startsWith(
            "nodes exceeded the workbench's limit of 102500 messages within 1 ms. The last");
  }

  @ParameterizedTest
  @CsvSource({"false, 0, 12500", "false, 100, 22500", "false, 5000, 102500", "true, 0, 102500"})
  void a_strict_simulation_without_faults_has_a_lower_limit_for_one_moment(
      boolean realTime, int values, int limit) {
    watch = detector(true, realTime);
    for (int value = 0; value < values; value++) {
      watch.delivering(
          Packet.of(Message.request("c1", "n0", value, new Body.Broadcast(value))), now);
    }
    for (int i = 0; i < 200_000 && storm.isEmpty(); i++) {
      send("n0", "n1", i);
    }
    assertThat(storm.orElseThrow()).contains("limit of " + limit + " messages within 1 ms");
  }

  @Test
  void a_suspected_storm_is_described_before_it_reaches_the_threshold() {
    assertThat(watch.suspected(now)).isEmpty();
    for (int i = 0; i < 1200; i++) {
      send("n0", "n1", i % 10);
      send("n1", "n0", i % 10);
    }
    assertThat(storm).isEmpty();
    assertThat(watch.suspected(now).orElseThrow().facts()).contains(" -> n1");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"type":"gossip","values":[0]}                     | }. Either a node passes on values that it already had, or a timer sends them too often
          {"type":"gossip","values":[0],"in_reply_to":null}  | }. Either a node passes on values that it already had, or a timer sends them too often
          {"type":"gossip","values":[]}                      | []}
          {"type":"gossip","values":[],"in_reply_to":null}   | null}
          {"type":"gossip","value":0,"in_reply_to":null}     | }. The usual cause is that a node passes on a value that it already had
          {"type":"thanks","msg_id":1,"in_reply_to":null}    | }. Don't reply to a reply
          {"type":"broadcast_ok","values":[0]}               | }. Don't reply to a reply
          {"type":"broadcast_ok","value":0,"in_reply_to":null} | }. Don't reply to a reply
          """)
  void the_cause_of_a_loop_follows_from_what_the_message_carries(String body, String ending) {
    for (int i = 0; i < 3000 && storm.isEmpty(); i++) {
      deliver(Packet.of("n" + i % 2, "n" + (i + 1) % 2, JsonMapper.shared().readTree(body)));
    }
    assertThat(storm.orElseThrow()).endsWith(ending);
  }

  @ParameterizedTest
  @CsvSource({
    "c1, 25, true, 102500",
    "c1, 1000, true, 200000",
    "c1, 1000, false, 102500",
    "n1, 1000, true, 102500"
  })
  void the_limit_for_one_moment_grows_with_the_values_of_clients(
      String src, int values, boolean hasFaults, int limit) {
    if (hasFaults) {
      watch.allowCatchingUp(() -> 0);
    }
    for (int i = 0; i < values; i++) {
      watch.delivering(Packet.of(Message.request(src, "n0", i, new Body.Broadcast(i))), now);
      watch.delivering(Packet.of(Message.request(src, "n0", i, new Body.Read())), now);
    }
    for (int i = 0; i <= limit; i++) {
      send("n0", "n1", i);
    }
    assertThat(storm.orElseThrow()).contains("limit of " + limit + " messages");
  }

  /** In each round, every message causes as many new ones as that round's fan-out. */
  @ParameterizedTest
  @CsvSource({
    "60 60 50, true, true",
    "60 60 50, false, false",
    "20 20 20 20, false, true",
    "20 20 1 1 20 20, false, false",
    "150000, true, false",
    "300 500, true, false",
    "10 10 10 90 1, true, false"
  })
  void a_late_burst_is_a_storm_if_its_messages_keep_multiplying(
      String fanOuts, boolean repeats, boolean isStorm) {
    Queue<Packet> inFlight = new ArrayDeque<>();
    watch.allowCatchingUp(inFlight::size);
    for (int i = 0; i < 1000; i++) {
      watch.delivering(Packet.of(Message.request("c1", "n0", i, new Body.Broadcast(i))), now);
    }
    inFlight.add(Packet.of(Message.send("n1", "n0", new Body.Read())));
    long count = 0;
    for (String fanOut : fanOuts.split(" ", -1)) {
      for (int left = inFlight.size(); left > 0; left--) {
        watch.delivering(inFlight.remove(), now);
        for (int i = Integer.parseInt(fanOut); i > 0; i--) {
          Body body = new Body.Broadcast(count++ / (repeats ? 50 : 1));
          Packet packet = Packet.of(Message.send("n0", "n1", body));
          sent(packet);
          inFlight.add(packet);
        }
      }
    }
    assertThat(storm.isPresent()).isEqualTo(isStorm);
  }

  /** Each paused node finds 60,000 requests, and answers them all at once. */
  @Tag("slow")
  @Test
  void nodes_that_answer_their_backlogs_after_a_pause_cause_no_storm() {
    SampleProgram program =
        (node, args) -> {
          node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.of())));
          node.on(Body.Broadcast.class, request -> node.reply(request, new Body.BroadcastOk()));
          node.on(
              Body.Topology.class,
              request -> {
                node.reply(request, new Body.TopologyOk());
                for (int i = 1; i <= 120_000 && node.id().equals("n0"); i++) {
                  Body body = new Body.Broadcast(i);
                  String peer = node.peers().get(i % 2);
                  node.runLater(
                      Duration.ofNanos(1000L * i),
                      () -> node.rpc(peer, body, Body.BroadcastOk.class, Duration.ofSeconds(2)));
                }
              });
        };
    ScheduledFault pause =
        new ScheduledFault(0, 1000 * MILLI, Fault.stop(FaultKind.PAUSE, List.of("n1", "n2"), 0));
    Scenario scenario =
        ScenarioBuilder.of(Challenge.C3B)
            .nodes(3)
            .schedule(Schedule.of(List.of(), List.of(pause)))
            .build();
    assertThat(Simulation.run(scenario, () -> program).abortedBy()).isEmpty();
  }

  private void send(String src, String dest, long value) {
    deliver(Packet.of(Message.send(src, dest, new Body.Broadcast(value))));
  }

  private void deliver(Packet packet) {
    sent(packet);
    watch.delivering(packet, now);
  }

  private void sent(Packet packet) {
    watch.sentToNode(packet.src(), packet, messages.sent(packet, now), now);
  }
}
