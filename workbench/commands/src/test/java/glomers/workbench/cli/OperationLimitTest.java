package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that will reach the limit on operations says so before it begins. */
class OperationLimitTest {
  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "simulate relay",
        "simulate relay --seeds 2 --json",
        "compare",
        "test --bin /bin/cat"
      })
  void the_warning_is_the_first_line(String command) throws Exception {
    String[] args = (command + " --rate 100000 --time-limit 86400").split(" ");
    Process process =
        CommandLineRun.process(directory, Map.of(), List.of("-Xmx128m"), args)
            .redirectErrorStream(true)
            .start();
    try (BufferedReader output = process.inputReader()) {
      assertThat(output.readLine())
          .startsWith("warning: a test has at most 500000 operations")
          .contains("after about 5.000 s");
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void the_rate_does_not_count_if_the_operations_are_listed() throws Exception {
    String scenario =
        """
        {"challenge": "3d", "time-limit": "6000 s", "operations": [{"at": "0 s", "node": "n0", "broadcast": 7}]}\
        """;
    CommandLineRun run =
        CommandLineRun.of(directory, "simulate", "relay", "--no-report", "--scenario", scenario);
    assertThat(run.out()).contains("1 scheduled operation");
    assertThat(run.err()).isEmpty();
  }
}
