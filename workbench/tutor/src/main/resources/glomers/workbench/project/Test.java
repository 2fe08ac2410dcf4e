{{packageLine}}import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import glomers.workbench.learn.ProjectClimb;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;

@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class {{simpleClass}}Test {
  private final ProjectClimb climb = ProjectClimb.of(getClass());

  /**
   * Runs the steps for the program's challenge, as {@code ./glomers learn} does. A step that fails
   * says what was expected and what happened, and the later steps are skipped.
   */
  @TestFactory
  @Order(1)
  Stream<DynamicTest> the_program_passes_every_step_to_its_challenge() throws Exception {
    return climb.steps().stream()
        .map(step -> dynamicTest(step.name(), () -> step.check(Assumptions::abort)));
  }

  /**
   * Replays the smallest case of the most recent failure. Debug this test on its own, so that only
   * that run hits your breakpoints. Virtual time stands still while the debugger is paused.
   */
  @Test
  @Order(2)
  void replay_the_last_failure() throws Exception {
    climb.replayLastFailure(Assumptions::abort);
  }
}
