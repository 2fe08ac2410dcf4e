package glomers.part3c;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays all short games against the part, where seeds are only a sample of long runs. */
class ExplorationTest {
  @Tag("slow")
  @Test
  void no_short_game_beats_the_flood() {
    assertConverges(Exploration.of(FaultTolerantBroadcast::new).nodes(3).values(2).cuts(1));
  }

  @Test
  void no_game_of_four_moves_beats_the_retries_of_the_origin() {
    assertConverges(
        Exploration.of(FaultTolerantBroadcast::new).args(List.of("--relay", "origin")).maxMoves(4));
  }

  @Test
  void a_crash_wins() {
    ExplorationResult result = Exploration.of(FaultTolerantBroadcast::new).crashes(true).run();
    assertThat(result.counterexample().orElseThrow().steps())
        .containsExactly("give n0", "crash n0", "end");
  }

  private static void assertConverges(Exploration exploration) {
    ExplorationResult result = exploration.run();
    assertThat(result.counterexample()).isEmpty();
    assertThat(result.verdict()).isEqualTo(Verdict.VALID);
    assertThat(result.states()).isGreaterThan(1_000);
  }
}
