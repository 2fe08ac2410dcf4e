package glomers.part3a;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import org.junit.jupiter.api.Test;

/** Plays all short games against the part. */
class ExplorationTest {
  @Test
  void no_game_beats_a_single_node() {
    assertThat(Exploration.of(SingleNodeBroadcast::new).nodes(1).values(4).run().verdict())
        .isEqualTo(Verdict.VALID);
  }

  @Test
  void with_two_nodes_one_broadcast_wins() {
    ExplorationResult result = Exploration.of(SingleNodeBroadcast::new).nodes(2).run();
    assertThat(result.counterexample().orElseThrow().steps()).containsExactly("give n0", "end");
  }
}
