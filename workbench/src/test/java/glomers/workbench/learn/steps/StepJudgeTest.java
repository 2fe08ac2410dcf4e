package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.finding.Finding;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StepJudgeTest {
  /** Sends each peer 30 messages for a read, and answers no client. */
  private static final class Wasteful implements SampleProgram {
    @Override
    public void start(Node node, List<String> args) {
      node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
      node.on(Body.Broadcast.class, request -> {});
      node.on(
          Body.Read.class,
          request -> {
            for (int i = 0; i < 30 && !node.peers().contains(request.src()); i++) {
              node.peers().forEach(peer -> node.send(peer, new Body.Broadcast(1)));
            }
          });
    }
  }

  @Test
  void far_too_many_messages_are_the_reason_that_answers_are_missing() {
    Outcome outcome = Simulation.run(Scenarios.targets(Challenge.C3D, 0), Wasteful::new, List.of());
    assertThat(new StepJudge(Set.of(), Map.of()).against(outcome))
        .get()
        .extracting(Finding::kind)
        .isEqualTo("targets-missed");
  }
}
