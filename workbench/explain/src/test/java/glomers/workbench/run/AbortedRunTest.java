package glomers.workbench.run;

import static glomers.workbench.message.Packets.packet;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.report.VerdictText;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.ScenarioBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AbortedRunTest {
  @Test
  void the_reason_is_the_finding_that_aborted_the_run_even_if_others_follow() throws Exception {
    Cluster cluster =
        new FakeCluster(
            listener -> {
              listener.add("n0", FindingKind.NODE_DIED, "n0 died");
              listener.add("n0", FindingKind.ODD_LINE, "its last line was odd");
              return Map.of("n0", (id, packet) -> true);
            },
            Map.of());
    Outcome outcome =
        TestRuns.of(ScenarioBuilder.of(Challenge.C3A).build(), EventLoop.virtual(), cluster).run();
    assertThat(outcome.findings()).hasSize(2);
    assertThat(outcome.reason().orElseThrow().message()).isEqualTo("n0 died");
  }

  @Test
  void a_death_that_is_reported_only_after_the_last_read_still_aborts_the_run() throws Exception {
    Finding death = new Finding(FindingKind.NODE_DIED, Optional.of("n0"), "n0 died");
    EventLoop loop = EventLoop.virtual();
    Cluster cluster =
        new FakeCluster(
            listener ->
                Map.of(
                    "n0",
                    (id, request) -> {
                      loop.after(0, () -> listener.sent("n0", replyTo(request), loop.now()));
                      return true;
                    }),
            Map.of(),
            Optional.of(death));
    TestRun run = TestRuns.of(ScenarioBuilder.of(Challenge.C3A).build(), loop, cluster);
    assertThat(run.run().reason()).contains(death);
  }

  private static Packet replyTo(Packet request) {
    String body = "{'type':'%s_ok','in_reply_to':%s}";
    return packet("n0", request.src(), body.formatted(request.type(), request.msgId().getAsLong()));
  }

  @Test
  void a_brief_result_gives_the_reason_even_if_values_were_missing_by_then() {
    Outcome outcome = Simulation.run(ScenarioBuilder.of(Challenge.C3A).build(), Misdirects::new);
    assertThat(outcome.workload().lost()).isNotEmpty();
    assertThat(VerdictText.brief(outcome, List.of())).contains("invalid-dest");
  }

  /** Stores nothing, and after three seconds sends a message to a node that does not exist. */
  private static final class Misdirects implements SampleProgram {
    @Override
    public void start(Node node, List<String> args) {
      node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
      node.on(Body.Broadcast.class, request -> node.reply(request, new Body.BroadcastOk()));
      node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.of())));
      node.runLater(Duration.ofSeconds(3), () -> node.send("n9", new Body.Read()));
    }
  }
}
