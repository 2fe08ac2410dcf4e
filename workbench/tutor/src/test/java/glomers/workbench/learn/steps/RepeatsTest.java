package glomers.workbench.learn.steps;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SampleProgram;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScheduledOperation;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepeatsTest {
  @ParameterizedTest
  @CsvSource({"0, false", "1, true"})
  void a_repeat_precedes_only_a_silence_that_begins_with_it_or_later(
      int replies, boolean precedes) {
    List<ScheduledOperation> twice =
        List.of(
            ScheduledOperation.broadcast(0, "n0", 7),
            ScheduledOperation.broadcast(Scenario.seconds(6), "n0", 7));
    Outcome outcome =
        Simulation.run(Scenarios.written(1, twice, List.of()).build(), () -> new Halting(replies));
    assertThat(Repeats.precedeHalt(FindingKind.NO_ANSWER, outcome)).isEqualTo(precedes);
  }

  /** Answers only its first few broadcasts. */
  private static final class Halting implements SampleProgram {
    private int repliesLeft;

    Halting(int replies) {
      repliesLeft = replies;
    }

    @Override
    public void start(Node node, List<String> args) {
      node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
      node.on(
          Body.Broadcast.class,
          request -> {
            if (repliesLeft-- > 0) {
              node.reply(request, new Body.BroadcastOk());
            }
          });
    }
  }
}
