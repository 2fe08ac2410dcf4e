package glomers.workbench.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ProgramGuardTest {
  private final ProgramGuard guard = new ProgramGuard();
  private final List<String> log = new ArrayList<>();
  private final ProgramGuard.Watched node =
      new ProgramGuard.Watched() {
        @Override
        public String id() {
          return "n0";
        }

        @Override
        public void printed(String line, boolean toStdout) {
          log.add(line);
        }
      };

  @Test
  void a_node_that_starts_inside_another_call_prints_to_its_own_log() {
    StandardStreams.guard();
    simulate(
        () -> {
          guard.call(node, () -> "starting", () -> System.err.println("starting"));
          System.err.println("handling");
        });
    assertThat(log).containsExactly("starting", "handling");
  }

  @Test
  void a_run_that_uses_a_node_of_an_earlier_run_is_told_the_cause() {
    ProgramGuard earlier = new ProgramGuard();
    earlier.run(() -> true, overrun -> false);
    assertThat(simulate(() -> assertThatIllegalStateException().isThrownBy(earlier::checkUse)))
        .hasValueSatisfying(problem -> assertThat(problem).contains("from another run", "--real"));
  }

  private Optional<String> simulate(Runnable code) {
    return guard.run(
        () -> guard.call(node, () -> "handling", code), overrun -> Optional.of(overrun.text()));
  }
}
