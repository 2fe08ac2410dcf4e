package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Which targets judge a program, which of ours runs beside it, and what the last line says. */
@Tag("slow")
class CompareTargetsTest {
  private static final String MISSED = "Valid, but at least one target was missed.";

  @TempDir private Path directory;

  @Test
  void a_project_for_3e_is_judged_by_its_targets_but_json_keeps_its_rows() throws Exception {
    project("3e");

    assertThat(run("compare my-3e --seed 1").replaceAll("\\s+", " "))
        .contains(
            "my-3e misses the targets of challenge 3e",
            "3c-batch valid valid valid valid, targets met",
            "my-3e 23.3",
            "3c-batch 10.6 625 ms 1099 ms",
            MISSED);
    JsonNode rows = JsonMapper.shared().readTree(run("compare my-3e --json"));
    assertThat(rows.findValuesAsString("challenge")).hasSize(24).doesNotContain("3e");
    assertThat(rows.get(22).get("node").asString()).isEqualTo("my-3e");
    assertThat(rows.get(22).at("/results/targets/met?").asBoolean()).isTrue();
  }

  @Test
  void each_project_has_its_own_targets() throws Exception {
    project("3d");
    project("3e");

    assertThat(run("compare my-3d my-3e --seed 1"))
        .contains("challenge 3d for my-3d", "my-3e misses")
        .doesNotContain("my-3d misses");
    assertThat(run("compare my-3d 3c-batch --seed 1"))
        .contains("3c-batch misses", "Everything looks good!");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "simulate 3c-origin --seed 1",
        "simulate 3c-origin --seeds 1",
        "compare 3c-origin 3b",
        "compare 3c-origin 3b --seeds 1"
      })
  void a_missed_target_is_not_cheered(String command) throws Exception {
    assertThat(run(command + " --challenge 3e")).endsWith(MISSED + "\n");
  }

  private void project(String challenge) throws Exception {
    CommandRun.of(directory, "new", challenge, "my-" + challenge, "--from", "3c-origin");
  }

  private String run(String command) throws Exception {
    CommandRun run = CommandRun.of(directory, (command + " --no-report").split(" ", -1));
    if (!command.contains("--json")) {
      assertThat(run.status()).as(run.output()).isEqualTo(run.output().contains(MISSED) ? 1 : 0);
    }
    return run.output();
  }
}
