package glomers.workbench.cli;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code analyze} quotes the log of a node that went silent, if it has an error. */
@Tag("golden")
class QuotedLogsTest {
  private static final String PANIC =
      "panic: index %s out of range\n\ngoroutine 6 [running]:\nmain.read()\n\t/src/main.go:%s +0x1a\n";

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({
    "stopped-panic, 'panic: interface conversion', main.go:20",
    "stopped-java, java.util.ConcurrentModificationException, Server.java:30"
  })
  void a_stopped_test_has_the_quote_and_stays_unknown(String store, String error, String place)
      throws Exception {
    unpack(store);
    CommandLineRun run = analyze("--strict");
    assertThat(run.out())
        .containsSubsequence("  unfinished", "From the STDERR of n0:\n", error, place)
        .doesNotContain("crashed");
    assertThat(run.status()).isEqualTo(2);
  }

  @Test
  void what_ctrl_c_caused_is_not_quoted() throws Exception {
    unpack("sigint");
    assertThat(analyze().out())
        .containsPattern("^.* the test was probably interrupted.\n  finding +unfinished\nErrors");
  }

  @Test
  void nodes_that_replied_to_the_end_are_not_quoted() throws Exception {
    unpack("noisy-log");
    CommandLineRun run = analyze("--strict");
    assertThat(run.out()).doesNotContain("error");
    assertThat(run.status()).isZero();
  }

  @Test
  void of_several_logs_with_errors_only_that_of_the_silent_node_is_quoted() throws Exception {
    unpack("relay-crashes");
    Files.writeString(run().resolve("jepsen.log"), "");
    log("n0", PANIC.formatted(1, 7));
    assertGolden("only-silent-node", analyze().out());
  }

  @Test
  void a_node_that_maelstrom_no_longer_read_is_not_quoted() throws Exception {
    unpack("silenced-one-node");
    log("n1", PANIC.formatted(1, 7));
    assertThat(analyze().out()).contains("no-answer").doesNotContain("panic");
  }

  @Test
  void after_a_crash_other_nodes_with_errors_are_only_named() throws Exception {
    unpack("go-no-handler");
    assertGolden("shared-quote", analyze().out());
    Files.delete(run().resolve("net-journal/0.fressian"));
    assertGolden("shared-quote-without-journal", analyze().out());
  }

  @Test
  void only_the_first_log_with_an_error_is_quoted() throws Exception {
    unpack("sigint");
    Files.writeString(run().resolve("node-logs/n0.log"), "I have a plan\n" + PANIC.formatted(1, 7));
    Files.writeString(run().resolve("node-logs/n1.log"), PANIC.formatted(1, 8));
    Files.writeString(run().resolve("node-logs/n2.log"), PANIC.formatted(25, 7));
    assertGolden("first-log", analyze().out());
  }

  @Test
  void wrapped_errors_share_a_row_only_if_they_have_the_same_cause() throws Exception {
    String wrapped =
        """
        Exception in thread "main" java.lang.RuntimeException: could not handle it
        \tat Node.main(Node.java:18)
        Caused by: java.lang.%s
        \tat Node.store(Node.java:27)
        """;
    unpack("sigint");
    Path logs = run().resolve("node-logs");
    Files.writeString(logs.resolve("n0.log"), wrapped.formatted("ArithmeticException"));
    Files.writeString(logs.resolve("n1.log"), wrapped.formatted("NullPointerException"));
    Files.writeString(logs.resolve("n2.log"), wrapped.formatted("ArithmeticException"));
    assertGolden("same-cause", analyze().out());
  }

  @Test
  void an_explanation_says_that_a_node_on_the_way_had_stopped_replying() throws Exception {
    unpack("relay-crashes");
    assertGolden("relay-stopped", analyze().out());
  }

  @Test
  void silence_without_an_error_has_no_cause_that_we_found() throws Exception {
    unpack("not-swapped");
    assertThat(analyze().out()).contains("We found no cause", "glomers test --bin FILE\n");
  }

  private Path run() {
    return directory.resolve("run");
  }

  private void unpack(String name) throws IOException {
    MaelstromStoreTest.store(name, run());
  }

  private void log(String node, String text) throws IOException {
    Files.writeString(run().resolve("node-logs/" + node + ".log"), text, StandardOpenOption.APPEND);
  }

  private CommandLineRun analyze() throws Exception {
    return CommandLineRun.of(directory, "analyze", run().toString(), "--no-report");
  }

  private CommandLineRun analyze(String flag) throws Exception {
    return CommandLineRun.of(directory, "analyze", run().toString(), "--no-report", flag);
  }
}
