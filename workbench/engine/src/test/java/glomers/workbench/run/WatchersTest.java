package glomers.workbench.run;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Findings;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.run.watch.Watcher;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WatchersTest {
  @Test
  void a_watcher_that_is_added_sees_each_kind_of_event() {
    Scenario scenario = ScenarioBuilder.of(Challenge.NONE).nodes(2).build();
    Cluster cluster = new FakeCluster(listener -> Map.of(), Map.of());
    Watchers watchers =
        new Watchers(
            scenario,
            EventLoop.virtual(),
            cluster,
            Timeouts.MAELSTROM,
            Journal.NONE,
            new Findings());
    List<String> events = new ArrayList<>();
    watchers.add(
        new Watcher() {
          @Override
          public void sent(String node, Packet packet) {
            events.add("sent");
          }

          @Override
          public void sentToNode(String node, Packet packet, SentMessage sent, long now) {
            events.add("sent to a node");
          }

          @Override
          public void delivering(Packet packet, long now) {
            events.add("delivering");
          }

          @Override
          public void unmatched(Packet answer) {
            events.add("unmatched");
          }
        });
    Packet packet = Packet.of(Message.request("n0", "n1", 1, new Body.Read()));
    watchers.sent("n0", packet, 0);
    watchers.deliver(0, packet, (id, arrived) -> true);
    watchers.answers().unmatched(packet, false);
    assertThat(events).containsExactly("sent", "sent to a node", "delivering", "unmatched");
  }
}
