package glomers.workbench.cli;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.concurrent.JdkInternals;
import glomers.workbench.console.UserException;
import glomers.workbench.program.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A JVM that can't simulate threads refuses only the programs that have some. */
@Tag("slow")
class ThreadsCommandTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {"-Djdk.trackAllThreads=false", "--add-opens=java.base/java.lang=ALL-UNNAMED"})
  void the_refusal_names_the_options_that_the_jvm_lacks(String onlyOption) throws Exception {
    CommandLineRun run = simulate("Thread.startVirtualThread(() -> {});", onlyOption);

    assertThat(run.err())
        .contains(
            "Mine.java:20: error: Thread.startVirtualThread",
            JdkInternals.OPTIONS,
            "real processes");
    assertThat(run.status()).isEqualTo(UserException.BAD_ARGUMENTS);
  }

  @Test
  void clocks_random_numbers_and_finished_futures_need_no_options() throws Exception {
    String code =
        "node.log(System.nanoTime() + \" \" + Math.random()); synchronized (this) { CompletableFuture.completedFuture(1).join(); notify(); }";

    assertThat(simulate(code).status()).isZero();
  }

  private CommandLineRun simulate(String code, String... options) throws Exception {
    Source.project(Files.createDirectory(directory.resolve("mine")), Source.program(code, ""));
    return CommandLineRun.ofProcess(
        directory,
        Map.of(),
        List.of(options),
        "simulate",
        "mine",
        "--challenge",
        "3a",
        "--seed",
        "1");
  }
}
