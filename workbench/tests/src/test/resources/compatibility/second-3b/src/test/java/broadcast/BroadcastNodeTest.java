package broadcast;

import glomers.workbench.learn.ProjectClimb;
import org.junit.jupiter.api.Test;

/**
 * Lets the program climb the steps to its challenge, as {@code ./glomers learn} does. If a step fails, the test says
 * what was due, and what came.
 */
class BroadcastNodeTest {
  @Test
  void the_program_passes_every_step_to_its_challenge() throws Exception {
    ProjectClimb.requireAllSteps(BroadcastNode.class);
  }
}
