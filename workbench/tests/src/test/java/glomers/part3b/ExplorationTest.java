package glomers.part3b;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import org.junit.jupiter.api.Test;

/** Plays all short games against the part. */
class ExplorationTest {
  @Test
  void without_a_loss_it_converges_in_every_order_of_delivery() {
    ExplorationResult result = Exploration.of(MultiNodeBroadcast::new).cuts(0).run();
    assertThat(result.verdict()).isEqualTo(Verdict.VALID);
    assertThat(result.states()).isGreaterThan(1_000);
  }

  @Test
  void one_lost_message_wins() {
    ExplorationResult result = Exploration.of(MultiNodeBroadcast::new).run();
    assertThat(result.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(result.counterexample().orElseThrow().steps())
        .containsExactly("give n0", "drop n0-n1", "end");
    assertThat(result.counterexample().orElseThrow().problem())
        .startsWith("n0 acknowledged 101, but n1 lacks it");
  }
}
