package glomers.workbench.faulty;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.process.ProcessCluster;
import glomers.workbench.correct.Scripts;
import glomers.workbench.diagnosis.DiagnosedCluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.gallery.Catalogue;
import glomers.workbench.journal.Journal;
import glomers.workbench.lines.LineCluster;
import glomers.workbench.lines.LineProcess;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.TestRun;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Topology;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each planted fault has its own finding, which no other program gets. */
class FaultyProgramsTest {
  private static final Timeouts PATIENCE =
      new Timeouts(Scenario.seconds(4), Scenario.seconds(2), Scenario.seconds(2));

  /** For programs that answer init: a busy machine may start them slowly. */
  private static final Timeouts LONG_TIMEOUTS =
      new Timeouts(Scenario.seconds(60), Scenario.seconds(2), Scenario.seconds(2));

  /** The programs that don't answer init. */
  private static final Set<String> SILENT =
      Set.of("silent-at-init", "no-newline", "flushes-at-its-end", "never-flushes");

  @TempDir Path directory;

  @Tag("slow")
  @ParameterizedTest(name = "{0} is named {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          silent-at-init         | no-init-ok     | n0, n1, n2 (3 of 3 nodes) did not answer init within 4 s. After its STDIN was closed, n0 exited without replying
          no-newline             | no-init-ok     | Every message must end with a newline
          never-flushes          | no-init-ok     | Check that it reads each line, replies, and flushes STDOUT
          flushes-at-its-end     | held-back      | print(..., flush=True)
          flushes-at-first       | held-back      | until its STDIN was closed
          silent-at-topology     | no-topology-ok | n0, n1, n2 (3 of 3 nodes) did not answer topology within 2 s. After its STDIN was closed, n0 exited without replying
          no-newline-later       | no-answer      | Its STDOUT ends in a line without a newline: {
          dies-on-the-third      | node-died      | I have had enough
          killed                 | node-died      | signal 9
          stray-print            | malformed-line | hello from
          """)
  void a_fault_that_needs_a_process_has_its_finding(String fault, String kind, String words)
      throws Exception {
    Timeouts timeouts = SILENT.contains(fault) ? PATIENCE : LONG_TIMEOUTS;
    Outcome outcome = run(javaCommand(fault), timeouts);
    assertNamed(outcome, kind, words);
    if (fault.equals("no-newline-later")) {
      assertBeyondDoubt(outcome, kind);
    }
  }

  @Tag("slow")
  @Test
  void a_jvm_that_would_exit_with_its_input_shows_where_it_is_stuck() throws Exception {
    String source =
        """
        class Stuck {
          public static void main(String[] args) {
            Thread worker = new Thread(() -> new java.util.concurrent.CompletableFuture<>().join());
            worker.setDaemon(true);
            worker.start();
            java.util.Scanner in = new java.util.Scanner(System.in);
            String[] init = in.nextLine().split("\\"(src|dest)\\":|,");
            System.out.printf("{'src':%s,'dest':%s,'body':{'type':'init_ok','in_reply_to':1}}%n".replace('\\'', '"'), value(init, "n"), value(init, "c"));
            while (in.hasNextLine()) in.nextLine();
          }
          static String value(String[] fields, String initial) {
            return java.util.Arrays.stream(fields).filter(it -> it.matches("." + initial + "[0-9]+.")).findFirst().get();
          }
        }
        """;
    Path file = Files.writeString(directory.resolve("Stuck.java"), source);
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    // Our nodes write their thread dumps to STDERR, where the quotation must leave them out.
    Outcome outcome =
        run(List.of(java, "-XX:+DisplayVMOutputToStderr", file.toString()), LONG_TIMEOUTS);
    assertNamed(
        outcome,
        "no-topology-ok",
        "It is still reading its STDIN. Another thread is waiting at Stuck.java:3, in CompletableFuture.join.");
    assertThat(outcome.findings().toString()).doesNotContain("Full thread dump");
  }

  @Tag("slow")
  @Test
  void no_load_explains_a_line_without_a_newline() throws Exception {
    assertBeyondDoubt(
        run(List.of("sh", "-c", "printf {}; while read -r line; do :; done"), PATIENCE),
        "no-init-ok");
  }

  private static void assertBeyondDoubt(Outcome outcome, String kind) {
    assertThat(outcome.findings())
        .filteredOn(finding -> finding.kind().equals(kind))
        .isNotEmpty()
        .noneMatch(outcome::isInDoubt);
  }

  @Tag("slow")
  @Test
  void a_process_that_a_launcher_leaves_running_has_its_finding() throws Exception {
    List<String> command =
        new ArrayList<>(List.of("sh", "-c", "tail -f /dev/null & exec \"$@\"", "launcher"));
    command.addAll(javaCommand("none"));
    assertThat(run(command).findings())
        .filteredOn(finding -> finding.is(FindingKind.LEFT_RUNNING))
        .singleElement()
        .extracting(Finding::message)
        .asString()
        .contains("tail -f /dev/null). Maelstrom would wait");
  }

  static Stream<Catalogue.Row> faults() {
    return Catalogue.FAULTY.rows();
  }

  @ParameterizedTest
  @MethodSource("faults")
  void a_fault_that_needs_no_process_has_its_finding(Catalogue.Row row) throws Exception {
    assertNamed(simulate(row.mistake()), row.finding(), row.words());
  }

  /** Its client goes on after such a reply. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "wrong-reply-type",
        "read-without-messages",
        "omits-empty-lists",
        "reads-an-object",
        "reply-with-more",
        "reply-with-messages",
        "reply-with-text-id"
      })
  void a_reply_that_costs_maelstrom_one_operation_makes_only_a_strict_test_invalid(String fault)
      throws Exception {
    Outcome lenient = simulate(fault, false);
    assertThat(lenient.stats().all().info()).isPositive();
    assertThat(lenient.findings()).isNotEmpty();
    assertThat(lenient.verdict()).isEqualTo(Verdict.VALID);
    assertThat(simulate(fault, true).verdict()).isEqualTo(Verdict.INVALID);
  }

  /** Only what it wrote before is read there, so its test may look good. */
  @Test
  void what_silences_a_node_in_maelstrom_is_invalid_even_if_all_else_is_right() throws Exception {
    Outcome outcome = simulate("wrong-src", false);
    assertThat(outcome.workload().verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.stats().verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
  }

  @ParameterizedTest
  @CsvSource({
    "further-key, unknown-key",
    "unknown-dest, invalid-dest",
    "python-dict, malformed-line"
  })
  void what_maelstrom_stops_at_ends_the_test(String fault, String kind) throws Exception {
    Outcome outcome = simulate(fault, false);
    assertThat(outcome.completed()).isFalse();
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(outcome.reason().orElseThrow().kind()).isEqualTo(kind);
  }

  /** Maelstrom takes these as if nothing were odd. */
  @ParameterizedTest
  @CsvSource({"answers-topology-twice, odd-reply"})
  void an_oddity_that_maelstrom_accepts_is_a_note_and_changes_no_verdict(String fault, String kind)
      throws Exception {
    Outcome outcome = simulate(fault, true);
    assertThat(outcome.findings()).extracting(Finding::kind).contains(kind);
    assertThat(outcome.findings()).allMatch(finding -> finding.has(FindingKind.Trait.NOTE));
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
  }

  /** Maelstrom only counts these. */
  @ParameterizedTest
  @ValueSource(strings = {"sends-to-itself", "sends-as-another", "resends-for-ever", "reads-null"})
  void what_maelstrom_does_not_check_is_invalid_only_in_a_strict_test(String fault)
      throws Exception {
    Outcome lenient = simulate(fault, false);
    assertThat(lenient.findings()).isNotEmpty();
    assertThat(lenient.verdict()).isEqualTo(Verdict.VALID);
    assertThat(simulate(fault, true).verdict()).isEqualTo(Verdict.INVALID);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"reads-text", "reads-fractions", "invents-a-value", "duplicates-in-reads"})
  void a_read_that_breaks_safety_is_invalid_although_maelstrom_passes_it(String fault)
      throws Exception {
    Outcome outcome = simulate(fault, false);
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(outcome.workload().verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.passesOnlyMaelstrom()).isTrue();
  }

  /** Findings must not contain messages of Java or Jackson. */
  private static void assertNamed(Outcome outcome, String kind, String words) {
    assertThat(outcome.findings()).extracting(Finding::kind).contains(kind);
    assertThat(outcome.findings())
        .filteredOn(finding -> finding.kind().equals(kind))
        .allSatisfy(finding -> assertThat(finding.message()).contains(words));
    assertThat(outcome.findings())
        .allSatisfy(finding ->
            assertThat(finding.message())
                .doesNotContainPattern("[A-Za-z]\\[[a-z]*=|Timeout|REDACTED|UNKNOWN|Optional"));
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
  }

  @Tag("slow")
  @Test
  void a_program_without_a_fault_has_no_finding() throws Exception {
    Outcome outcome = run(javaCommand("none"));
    assertThat(outcome.findings()).isEmpty();
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
  }

  /** The node waits for a file instead of a fixed time because a stall extends the timeout. */
  @Tag("slow")
  @Test
  void a_slow_program_is_called_slow_and_gets_no_advice_to_flush() throws Exception {
    String late =
        """
        read -r line
        src=${line#*'"src":"'}; dest=${line#*'"dest":"'}
        until [ -e "$1" ]; do sleep 0.1; done
        printf '{"src":"%s","dest":"%s","body":{"type":"init_ok","in_reply_to":1}}\\n' "${dest%%'"'*}" "${src%%'"'*}"
        read -r line
        """;
    Path timedOut = directory.resolve("timed-out");
    List<String> command = List.of("sh", "-c", late, "late", timedOut.toString());
    Scenario scenario = scenario(true);
    EventLoop loop = EventLoop.realTime();
    Cluster processes =
        new DiagnosedCluster(
            loop, new ProcessCluster(loop, command, scenario.nodeIds(), directory));
    Cluster cluster = creatingWhenExamined(timedOut, processes);
    Outcome outcome =
        new TestRun(scenario, loop, cluster, PATIENCE, operation -> {}, Journal.NONE).run();
    assertThat(outcome.findings()).hasSize(1);
    assertNamed(outcome, "no-init-ok", "It replied eventually, so it may just be slow");
  }

  /** Wraps a cluster so that it creates a file when the workbench examines its silent nodes. */
  private static Cluster creatingWhenExamined(Path file, Cluster cluster) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("examine")) {
            Files.createFile(file);
          }
          return method.invoke(cluster, arguments);
        };
    return (Cluster)
        Proxy.newProxyInstance(
            Cluster.class.getClassLoader(), new Class<?>[] {Cluster.class}, handler);
  }

  @Test
  void the_error_names_a_program_that_does_not_exist() throws Exception {
    assertNotStartable(directory.resolve("nothing"), "does not exist");
  }

  @Test
  void the_error_names_a_program_that_is_not_executable() throws Exception {
    assertNotStartable(Files.writeString(directory.resolve("text"), "#!/bin/sh\n"), "chmod +x");
  }

  @Test
  void the_error_names_a_script_whose_interpreter_is_missing() throws Exception {
    Path script = Scripts.executable(directory.resolve("script"), "#!/no/such/interpreter\n");
    assertNotStartable(script, "interpreter");
  }

  private void assertNotStartable(Path program, String words) throws InterruptedException {
    Outcome outcome = run(List.of(program.toString()));
    assertThat(outcome.findings())
        .singleElement()
        .extracting(Finding::kind)
        .isEqualTo("not-startable");
    assertThat(outcome.findings().get(0).message()).contains(words);
  }

  private static List<String> javaCommand(String fault) {
    return LineProcess.command(FaultyNode.class, fault);
  }

  private Outcome run(List<String> command) throws InterruptedException {
    return run(command, LONG_TIMEOUTS);
  }

  private Outcome run(List<String> command, Timeouts timeouts) throws InterruptedException {
    return LineProcess.test(command, scenario(true), timeouts, directory).run();
  }

  private static Outcome simulate(String fault) throws InterruptedException {
    return simulate(fault, true);
  }

  private static Outcome simulate(String fault, boolean strict) throws InterruptedException {
    return LineCluster.test(() -> new FaultyNode(fault), scenario(strict), PATIENCE);
  }

  private static Scenario scenario(boolean strict) {
    ScenarioBuilder scenario =
        ScenarioBuilder.of(Challenge.NONE)
            .nodes(3)
            .seconds(1.5)
            .rate(40)
            .topology(Topology.TOTAL)
            .seed(7);
    return (strict ? scenario.strict() : scenario).build();
  }
}
