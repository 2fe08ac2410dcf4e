package glomers.workbench.bench;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.workbench.faulty.FaultyNode;
import glomers.workbench.lines.LineProcess;
import glomers.workbench.machine.Proc;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Results;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Real processes and few messages. The test compares times only where the result is the same on
 * every machine.
 */
@Tag("golden")
@Tag("environment")
class BenchTest {
  private static final int TIMEOUT_SECONDS = 60;
  private static final String GOSSIP =
      "{\"src\":\"n0\",\"dest\":\"n0\",\"body\":{\"type\":\"gossip\",\"from\":\"c1\"}}";

  private static BenchConfig config(int timeoutSeconds) {
    return new BenchConfig(true, 3, 2, 1, 20, 4, 1, 5, List.of(5, 12), 2, timeoutSeconds);
  }

  @Tag("slow")
  @Test
  void a_node_that_delays_each_reply_is_slower_in_every_metric() throws Exception {
    JsonNode json = bench(system("none"), system("slow"));
    JsonNode plain = json.path("programs").path(0);
    JsonNode slow = json.path("programs").path(1);
    double slowMicros = FaultyNode.SLOW_NANOS / 1e3;
    assertThat(slow.path("p50-us").asDouble()).isGreaterThanOrEqualTo(slowMicros);
    assertThat(slow.path("read-5-ms").asDouble()).isGreaterThanOrEqualTo(slowMicros / 1e3);
    assertThat(slow.path("first-per-s").asDouble()).isLessThanOrEqualTo(1e6 / slowMicros);
    assertThat(plain.path("p50-us").asDouble()).isLessThan(slow.path("p50-us").asDouble());
    assertThat(plain.path("p50-us").asDouble())
        .isLessThanOrEqualTo(plain.path("p99-us").asDouble());
    assertThat(slow.path("ratio-to-first").path("p50-us").asDouble()).isGreaterThan(1);
    assertThat(plain.path("ratio-to-first").path("p50-us").asDouble()).isEqualTo(1);
  }

  @Tag("slow")
  @Test
  void nothing_is_left_out() throws Exception {
    JsonNode json = bench(system("none"));
    JsonNode program = json.path("programs").path(0);
    List<String> keys = new ArrayList<>(List.of("init-ok-ms", "together-ready-ms"));
    keys.addAll(List.of("first-per-s", "next-per-s", "p50-us", "p99-us"));
    keys.addAll(List.of("read-5-ms", "read-12-ms", "first-read-5-ms", "first-read-12-ms"));
    if (Proc.SYSTEM.read("self/status").isPresent()) {
      keys.addAll(List.of("idle-mb", "filled-mb", "peak-mb"));
      assertThat(program.path("idle-mb").asDouble())
          .isLessThanOrEqualTo(program.path("peak-mb").asDouble());
    }
    assertThat(keys).allSatisfy(key -> assertThat(program.path(key).asDouble()).isPositive());
  }

  @Tag("slow")
  @Test
  void programs_take_turns_and_every_step_is_reported() throws Exception {
    List<String> steps = new ArrayList<>();
    Bench.run(
        List.of(system("none")),
        config(TIMEOUT_SECONDS),
        (what, number, total) -> steps.add(number + "/" + total + " " + what));
    assertGolden("progress", steps);
  }

  @Tag("slow")
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          init-refused          | should have replied with init_ok, but wrote
          stray-print           | should have replied with init_ok, but wrote hello from n0
          wrong-in-reply-to     | should have answered each broadcast once
          no-in-reply-to        | should have answered each broadcast once
          dies-on-the-third     | exit status 3. From its STDERR:\\n  I have had enough
          killed                | exit status 137 (signal 9)
          forgets-a-value       | should have returned 40 values, but returned 39
          wrong-reply-type      | should have replied with read_ok
          read-without-messages | values, but returned an invalid reply
          """)
  void a_program_at_fault_is_named_with_what_it_did(String fault, String words) {
    assertThatThrownBy(() -> bench(system("none"), system(fault)))
        .isInstanceOf(BenchException.class)
        .hasMessageStartingWith(fault + " ")
        .hasMessageContaining(words.replace("\\n", "\n"));
  }

  @Tag("slow")
  @Test
  void a_silent_program_is_named_and_its_unfinished_line_is_shown() {
    BenchConfig impatient = config(1);
    assertThatThrownBy(
            () -> Bench.run(List.of(system("silent-at-init")), impatient, (w, n, t) -> {}))
        .hasMessageStartingWith("silent-at-init did not send init_ok within 1 s.");
    BenchConfig patient = config(5); // the program must have started and written by then
    assertThatThrownBy(() -> Bench.run(List.of(system("no-newline")), patient, (w, n, t) -> {}))
        .hasMessageContaining("does not end with a newline: '{\"src\":\"n0\"");
  }

  @Test
  void the_error_names_a_program_that_does_not_exist() {
    assertThatThrownBy(() -> bench(named("absent", List.of("/no/such/program"))))
        .hasMessage("absent can't be started: /no/such/program does not exist.");
  }

  @Tag("slow")
  @Test
  void messages_that_a_node_sends_to_itself_are_not_replies() throws Exception {
    String script = "\"$@\" | while read -r line; do echo \"$0\"; echo \"$line\"; done";
    List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", script, GOSSIP));
    command.addAll(LineProcess.command(FaultyNode.class, "none"));
    JsonNode json = bench(named("gossips", command));
    assertThat(json.path("programs").path(0).path("first-per-s").asDouble()).isPositive();
  }

  @Tag("slow")
  @Test
  void messages_to_itself_do_not_excuse_a_node_that_never_replies() {
    SystemUnderTest node = named("chatty", List.of("/bin/sh", "-c", "yes '" + GOSSIP + "'"));
    assertThatThrownBy(() -> Bench.run(List.of(node), config(2), (w, n, t) -> {}))
        .hasMessageStartingWith("chatty did not send init_ok within 2 s.")
        .hasMessageContaining("gossip");
  }

  /** The node reads nothing, so the requests fill its pipe. */
  @Test
  @Timeout(TIMEOUT_SECONDS)
  void a_node_that_writes_too_many_lines_does_not_hang_the_bench() throws Exception {
    SystemUnderTest system = named("noisy", List.of("/bin/sh", "-c", "yes"));
    try (NodeLauncher launcher = new NodeLauncher(TIMEOUT_SECONDS);
        BenchClient node = launcher.start(system, "n0", List.of("n0"))) {
      assertThatThrownBy(() -> LoadGenerator.pipelined(node, 0, 20_000, 1000))
          .hasMessageContaining("should have answered each broadcast once");
    }
  }

  private static JsonNode bench(SystemUnderTest... systems) throws Exception {
    BenchResult result =
        Bench.run(List.of(systems), config(TIMEOUT_SECONDS), (what, number, total) -> {});
    return JsonMapper.shared().readTree(Results.json(result.toMap()));
  }

  private static SystemUnderTest system(String fault) {
    return named(fault, LineProcess.command(FaultyNode.class, fault));
  }

  private static SystemUnderTest named(String name, List<String> command) {
    Path executable = Path.of(command.get(0));
    return SystemUnderTest.executable(name, executable, command.subList(1, command.size()));
  }
}
