package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StaticStateTest {
  private static final String FAILS_IF_POOLED =
      Source.program("if (isPooled()) { throw new IllegalStateException(); }", Source.IS_POOLED);

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "simulate --challenge 3a --time-limit 1 --seed 1",
        "simulate --challenge 3a --time-limit 1 --seeds 3",
        "simulate --exhaustive --node-count 1 --values 1 --cuts 0"
      })
  void no_command_reports_a_failure_that_only_pooled_classes_have(String command) throws Exception {
    Path mine = Files.createDirectory(directory.resolve("mine"));
    Files.writeString(mine.resolve("Mine.java"), FAILS_IF_POOLED);
    CommandLineRun run = CommandLineRun.of(directory, (command + " --program mine").split(" "));
    assertThat(run.status()).as(run.out() + run.err()).isZero();
  }
}
