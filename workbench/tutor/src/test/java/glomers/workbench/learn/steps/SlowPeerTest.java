package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.TopologyOk;
import glomers.workbench.learn.Subjects;
import glomers.workbench.scenario.Challenge;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program that counts replies instead of peers loses a value if one peer is slow. */
class SlowPeerTest {
  private static final Ladder LADDER = Ladder.ofProcesses(Challenge.C3C);
  private static final Step FAULTS =
      LADDER.steps().stream().filter(step -> step.id().equals("faults")).findFirst().orElseThrow();

  @TempDir private Path directory;

  @Test
  void processes_meet_a_slow_peer_in_the_step_about_faults() {
    assertThat(FAULTS.check().real()).extracting(RealRun::scenario).contains(Scenarios.slowPeer());
  }

  @Test
  void the_smallest_case_names_the_topology_that_it_needs() throws Exception {
    Subject subject = Subjects.simulated("mine", CountsReplies::new);
    StepResult result =
        new ScenarioCheck(1, seed -> Scenarios.slowPeer(), List.of())
            .run(
                subject,
                LADDER.judge(FAULTS),
                new CounterexampleFiles(directory),
                LADDER.share(FAULTS));
    assertThat(((StepResult.Failed) result).failure().counterexample().get(0))
        .startsWith("Smallest case")
        .endsWith(", topology line");
  }

  private static final class CountsReplies implements NodeProgram {
    private final Set<Long> values = new TreeSet<>();
    private List<String> neighbours = List.of();

    @Override
    public String name() {
      return "mine";
    }

    @Override
    public void start(Node node, List<String> args) {
      node.on(
          Body.Topology.class,
          request -> {
            neighbours = request.body().topology().get(node.id());
            node.reply(request, new TopologyOk());
          });
      node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
      node.on(
          Broadcast.class,
          request -> {
            if (values.add(request.body().message())) {
              spread(node, request.body(), new ArrayList<>());
            }
            node.reply(request, new BroadcastOk());
          });
    }

    private void spread(Node node, Broadcast body, List<String> replies) {
      if (replies.size() >= neighbours.size()) {
        return;
      }
      for (String peer : neighbours) {
        if (!replies.contains(peer)) {
          node.rpc(peer, body, BroadcastOk.class, Duration.ofSeconds(5))
              .thenRun(() -> replies.add(peer));
        }
      }
      node.runLater(Duration.ofSeconds(1), () -> spread(node, body, replies));
    }
  }
}
