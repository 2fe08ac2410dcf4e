package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The command {@code learn} explains too many messages from the run itself, without a replay. */
@Tag("slow")
class TooManyMessagesTest {
  @TempDir private Path directory;

  @Test
  void a_run_far_above_the_target_is_stopped_and_claims_no_loss_or_delay() throws Exception {
    JsonNode step = lastStep("3c", "3d");
    assertThat(step.get("came").asString())
        .isEqualTo(
            "563.5 messages per operation, but the target is under 30\nThis is the figure so far."
                + " The run was stopped early: it could no longer meet the target.");
    assertThat(step.get("counterexample").toString())
        .containsPattern("broadcast +298.8.*broadcast_ok +264.7");
    assertThat(step.get("command").asString()).contains("simulate 3c --challenge 3d", "--seed 0");
    assertThat(step.get("page").asString()).isEmpty();
    assertThat(step.get("trace")).isEmpty();
    assertThat(directory.resolve("store/learn-3c/counterexample-messages.jsonl")).doesNotExist();
  }

  @Test
  void a_run_below_the_limit_has_the_exact_figure_and_states_it_once() throws Exception {
    JsonNode step = lastStep("3c-origin", "3e");
    String simulated =
        CommandRun.of(directory, "simulate", "3c-origin", "--challenge", "3e", "--seed", "0")
            .output();
    String figure = step.get("came").asString().split(" ", -1)[0];
    assertThat(simulated).contains("(" + figure + " per operation)");
    assertThat(step.get("came").asString())
        .containsOnlyOnce(figure)
        .contains("the target is under 20", "a median delay of")
        .doesNotContain("stopped");
    assertThat(step.get("page").asString()).isEmpty();
  }

  @Test
  void a_missed_delay_has_a_page() throws Exception {
    assertThat(lastStep("3c-batch", "3d").get("page").asString()).endsWith("counterexample.html");
  }

  private JsonNode lastStep(String program, String challenge) throws Exception {
    CommandRun run =
        CommandRun.of(directory, "learn", program, "--challenge", challenge, "--once", "--json");
    JsonNode steps = JsonMapper.shared().readTree(run.output()).get("steps");
    return steps.get(steps.size() - 1);
  }
}
