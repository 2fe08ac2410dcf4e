package glomers.workbench.ownmessages;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Exploration;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.ScenarioBuilder;
import org.junit.jupiter.api.Test;

/** In the workbench, a program's own records are messages like any others. */
class OwnMessagesTest {
  @Test
  void a_list_in_a_message_in_flight_does_not_change_and_is_not_shared() {
    Outcome outcome =
        Simulation.run(
            ScenarioBuilder.of(Challenge.C3B)
                .latency(50)
                .faults(FaultKind.DUPLICATE)
                .seed(1)
                .build(),
            ReusesItsList::new);
    assertThat(outcome.workload().lost()).isEmpty();
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(Exploration.of(ReusesItsList::new).cuts(0).maxMoves(3).run().verdict())
        .isEqualTo(Verdict.VALID);
  }
}
