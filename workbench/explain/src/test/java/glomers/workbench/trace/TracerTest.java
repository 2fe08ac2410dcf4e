package glomers.workbench.trace;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.Source;
import glomers.workbench.program.SourceFile;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.trace.Trace.Mark;
import glomers.workbench.trace.Trace.Row;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Traces of one program, whose arguments choose its mistake. */
@Tag("golden")
class TracerTest {
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;

      public class Mine implements NodeProgram {
        private final Set<Long> values = new LinkedHashSet<>();
        private final Outbox outbox = new Outbox();
        private final Map<String, Integer> recent = new LinkedHashMap<>(4, 1, true);
        private final Map<Integer, Integer> large = new HashMap<>();
        private final Set<Long> sorted = new TreeSet<>((a, b) -> { looks++; return Long.compare(a, b); });
        private final Object shy = new Object() { public String toString() { return "" + looks++; } };
        private final List<Map.Entry<Long, String>> entries = new ArrayList<>();
        private Set<Long> view = Set.of();
        private static int looks;
        private Environment.Timer timer;
        private boolean isClosed;
        private String mistake;
        private Node node;

        public String name() { return "mine"; }

        public void start(Node node, List<String> args) {
          this.node = node;
          mistake = args.get(0);
          recent.put("a", 0);
          recent.put("b", 0);
          for (String record : node.disk().records()) {
            values.add(Long.parseLong(record.substring(1))); // parses
          }
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, this::broadcast);
          timer = node.runLater(Duration.ofMillis(300), this::tick);
        }

        private void broadcast(Request<Broadcast> request) {
          long value = request.body().message();
          values.add(value);
          if (!node.peers().contains(request.src())) {
            node.peers().forEach(peer -> outbox.values.add(value));
            make(value);
          }
          node.reply(request, new BroadcastOk());
        }

        private void make(long value) {
          switch (mistake) {
            case "throws" -> List.of().get(0); // throws
            case "cancels" -> timer.cancel(); // cancels
            case "closes" -> isClosed = true;
            case "unsynced" -> node.disk().append("" + value); // unsynced
            case "parses" -> { node.disk().append("" + value); node.disk().sync(); }
            case "logs" -> {
              node.log("first");
              System.err.println("second");
              java.util.logging.Logger.getLogger("mine").info("third");
              System.err.print("fourth");
            }
            case "awkward" -> {
              sorted.add(value);
              view = ((TreeSet<Long>) sorted).headSet(1000L);
              for (int i = 0; i < 1000; i++) large.put(i, i);
              node.send("n1", new Broadcast(1000 + looks + recent.keySet().iterator().next().charAt(0)));
              outbox.clear();
            }
            case "tests" -> {
              boolean isLarge = !(2 * value < 100);
              if (isLarge
                  && (timer == null || recent.size() > 1)) {
                recent.keySet().removeIf(key -> key.length() == (isClosed ? 7 : 8));
              }
              if (value / 3.0 < 50) { outbox.clear(); }
            }
            case "entries" -> { entries.add(Map.entry(value, "n1")); recent.putIfAbsent("a", 1); outbox.clear(); }
            case "differs" -> {
              node.send("n1", new Broadcast(new Throwable().getStackTrace().length));
              outbox.clear();
            }
            default -> {}
          }
        }

        private void tick() {
          if (!isClosed) { // closes
            for (long value : List.copyOf(outbox.values)) {
              var reply = node.rpc(node.peers().get(0), new Broadcast(value), BroadcastOk.class, Duration.ofMillis(100));
              switch (mistake) {
                case "always" -> reply.whenComplete((ok, error) -> outbox.values.remove(value)); // always
                case "clears" -> outbox.clear();
                case "counts" -> outbox.values = new ArrayList<>(); // counts
                default -> reply.thenRun(() -> outbox.values.remove(value));
              }
            }
          }
          timer = node.runLater(Duration.ofMillis(300), this::tick);
        }
      }
      """;

  private static final String OUTBOX =
      """
      class Outbox {
        java.util.List<Long> values = new java.util.ArrayList<>();

        void clear() {
          values.clear(); // clears
        }
      }
      """;

  @TempDir private static Path directory;
  private static LoadedProgram program;

  @BeforeAll
  static void compile() throws Exception {
    program = compiled(directory, PROGRAM);
  }

  private static LoadedProgram compiled(Path directory, String text) throws Exception {
    Files.writeString(directory.resolve("Outbox.java"), OUTBOX);
    return Source.load(directory, text);
  }

  @ParameterizedTest
  @CsvSource({
    "throws, cut 0.4, threw, Mine.java",
    "unsynced, crash, sync, Mine.java",
    "parses, crash, disk, Mine.java",
    "clears, cut 0.4, just this once, Outbox.java",
    "counts, cut 0.4, just this once, Mine.java",
    "cancels, cut 0.4, just this once, Mine.java",
    "closes, cut 0.1, just this once, Mine.java",
    "always, cut 1, on every later, Mine.java"
  })
  void each_rule_marks_its_line(String mistake, String fault, String reason, String file)
      throws Exception {
    Mark mark = trace(mistake, fault).orElseThrow().mark().orElseThrow();
    assertThat(mark.code()).endsWith("// " + mistake);
    assertThat(mark.sentence()).contains(reason);
    assertThat(mark.file()).isEqualTo(directory.resolve(file));
  }

  @Test
  void a_restart_shows_what_a_constructor_reads_from_the_disk(@TempDir Path other)
      throws Exception {
    String log =
        """
        class Log {
          final List<String> saved = new ArrayList<>();
          Log(Node node) { saved.addAll(node.disk().records()); }
        }
        """;
    String text = PROGRAM.replace("this.node = node;", "this.node = node; new Log(node);") + log;

    assertThat(trace(compiled(other, text), "parses", "crash").orElseThrow().lines(120))
        .anyMatch(line -> line.contains("saved: [] -> "));
  }

  @Test
  void the_terminal_tells_where_the_value_went_and_where_it_stopped() throws Exception {
    assertGolden("cleared-outbox", text("clears"));
    assertThat(trace("clears", "cut 0.4").orElseThrow().mark().orElseThrow().line()).isEqualTo(5);
  }

  @Test
  void tests_read_as_they_were_written_with_their_outcomes() throws Exception {
    assertGolden("conditions", rows(trace("tests", "cut 0.4").orElseThrow()));
  }

  @Test
  void a_timer_that_never_fires_has_only_its_time() throws Exception {
    assertThat(text("cancels")).contains("cancels timer (due at 0.300 s)").doesNotContain("#");
  }

  @Test
  void a_timer_in_a_field_has_the_name_of_the_method_that_it_ran() throws Exception {
    assertThat(rows(trace("clears", "cut 0.4").orElseThrow()))
        .contains("timer: timer tick (due at 0.300 s) -> timer tick (due at 0.600 s)");
  }

  @Test
  void a_timer_that_runs_a_loop_has_no_name(@TempDir Path other) throws Exception {
    String code =
        """
        node.runLater(Duration.ofMillis(100), () -> { for(String p : node.peers()) looks++; });
        mistake = "timer#99";\
        """;
    assertThat(rows(instead(other, code)))
        .contains("sets timer (due at 0.100 s)", "mistake: none -> timer#99");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          peer -> peer.equals(request.src())                        | peer.equals(request.src())
          peer -> { String key = peer; return recent.containsKey(key); }     | recent.containsKey(key)
          peer -> Map.of("n0", true).getOrDefault(peer, false)      | Map.of("n0", true).getOrDefault(peer, false)
          peer -> isClosed                                          | isClosed
          """)
  void a_lambda_that_returns_a_boolean_is_a_test(String lambda, String test, @TempDir Path other)
      throws Exception {
    String code = "node.peers().stream().filter(%s).forEach(peer -> outbox.values.add(value));";
    Trace trace = instead(other, code.formatted(lambda));
    assertThat(trace.mark().orElseThrow().line()).isEqualTo(41);
    assertThat(rows(trace)).contains("false: " + test);
  }

  @Test
  void only_the_outcomes_of_one_comparison_are_counted(@TempDir Path other) throws Exception {
    String code =
        """
        if (value > 0 && value == 3) looks++;
        for (int i : List.of(1, 2, 3)) if (i > 1) node.peers();\
        """;
    assertThat(rows(instead(other, code)))
        .contains("false: value == 3 (100 vs 3)", "true: i > 1 (3 vs 1), 2 of 3 times");
  }

  @Test
  void a_marked_line_shows_all_that_it_changed(@TempDir Path other) throws Exception {
    String code =
        """
        outbox.values.addAll(List.of(7L, value));
        List.of(7L, value).forEach(outbox.values::remove);\
        """;
    assertThat(instead(other, code).lines(80))
        .anyMatch(line -> line.matches(" *> 42  outbox.values: \\[7, 100] -> \\[].*"));
  }

  @Test
  void a_timer_that_never_sends_values_is_not_blamed(@TempDir Path other) throws Exception {
    assertThat(instead(other, "").lines(80)).contains("0.300 s  n0: timer tick (33 times)");
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, true"})
  void a_timer_is_called_the_last_only_if_it_sets_no_other(
      boolean repeats, boolean isLast, @TempDir Path other) throws Exception {
    String text =
        PROGRAM
            .replace("node.peers().forEach(peer -> outbox.values.add(value));", "")
            .replace("}\n    timer = node", "}\n    if (" + repeats + ") timer = node")
            .replace("ofMillis(300), this::tick);\n  }\n}", "ofSeconds(60), this::tick);\n  }\n}");
    Scenario late =
        ScenarioBuilder.of(scenario("cut 0.1"))
            .seconds(1)
            .schedule(
                Schedule.of(
                    List.of(ScheduledOperation.broadcast(Scenario.seconds(1), "n0", 100)),
                    List.of()))
            .build();
    assertThat(trace(compiled(other, text), "none", late).orElseThrow().lines(80))
        .contains("0.300 s  n0: timer tick" + (isLast ? "; no more timers fire on this node" : ""));
  }

  /** The trace of the program with other code in line 41, which fills the outbox. */
  private static Trace instead(Path other, String code) throws Exception {
    String text = PROGRAM.replace("node.peers().forEach(peer -> outbox.values.add(value));", code);
    return trace(compiled(other, text), "none", "cut 0.1").orElseThrow();
  }

  @Test
  void after_init_an_empty_list_of_peers_is_not_said_to_be_still_empty(@TempDir Path other)
      throws Exception {
    LoadedProgram alone =
        Source.load(other, Source.program("node.peers().remove(request.src());", ""));
    Scenario scenario = ScenarioBuilder.of(Challenge.C3A).seconds(1).build();
    assertThat(rows(trace(alone, "none", scenario).orElseThrow()))
        .contains("throws UnsupportedOperationException")
        .noneMatch(row -> row.contains("still empty"));
  }

  @Test
  void an_entry_of_a_map_shows_its_key_and_its_value() throws Exception {
    assertThat(text("entries")).contains("entries: [] -> [100=n1]");
  }

  @Test
  void a_put_that_keeps_the_old_value_says_so() throws Exception {
    assertThat(rows(trace("entries", "cut 0.4").orElseThrow()))
        .contains("recent.putIfAbsent(a, …) keeps the old value");
  }

  @Test
  void a_deciding_test_in_a_helper_names_its_caller_even_without_a_mark(@TempDir Path other)
      throws Exception {
    String helper = "void keep(long value) { if (value < 0) { looks++; } } private void make(";
    String forgets =
        PROGRAM
            .replace("node.peers().forEach(peer -> outbox.values.add(value));", "keep(value);")
            .replace("make(value);", "")
            .replace("private void make(", helper);
    Trace trace = trace(compiled(other, forgets), "none", "cut 0.4").orElseThrow();
    assertThat(trace.mark()).isEmpty();
    assertThat(trace.lines(80))
        .anyMatch(line -> line.endsWith("false: value < 0 (100 vs 0) (via line 41)"));
  }

  @Test
  void an_exception_that_a_stage_swallows_is_shown_on_the_node_that_got_the_value(
      @TempDir Path other) throws Exception {
    String swallows =
        """
        if (node.id().equals("n1")) {
          java.util.concurrent.CompletableFuture.completedFuture(value).thenAccept(got ->
              values.add(got + recent.get("c")));
          node.reply(request, new BroadcastOk());
          return;
        }
        values.add(value);
        """;
    Trace trace =
        trace(
                compiled(other, PROGRAM.replace("values.add(value);\n    if", swallows + "if")),
                "none",
                "cut 0.1")
            .orElseThrow();
    assertThat(String.join("\n", trace.lines(100)))
        .containsSubsequence(
            "n0: timer tick",
            "n1: broadcast 100 from n0",
            "throws NullPointerException, which is caught");
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"3, true", "1000, false"})
  void no_field_is_said_to_lack_the_value_unless_all_were_seen_whole(
      int size, boolean isSaid, @TempDir Path other) throws Exception {
    String ignores =
        """
        if (node.id().equals("n1")) {
          for (int i = 0; i < %s; i++) large.put(5000 + i, 0);
          node.reply(request, new BroadcastOk());
          return;
        }
        values.add(value);
        """
            .formatted(size);
    LoadedProgram ignoring =
        compiled(other, PROGRAM.replace("values.add(value);\n    if", ignores + "if"));
    List<String> rows = rows(trace(ignoring, "none", "cut 0.1").orElseThrow());
    assertThat(rows.contains("returns without storing value 100 in a field"))
        .as("%s", rows)
        .isEqualTo(isSaid);
  }

  @Test
  void an_error_in_the_trace_costs_only_the_trace() throws Exception {
    Compiled whole = program.compiled();
    List<SourceFile> broken = List.of(new SourceFile(null, ""));
    LoadedProgram copy =
        LoadedProgram.load(
            new Compiled(
                whole.project(), whole.classes(), List.of(), broken, List.of(), whole.marked()));
    assertThat(trace(copy, "clears", "cut 0.4").orElseThrow().lines(80))
        .containsExactly("No trace: tracing failed with NullPointerException.");
  }

  @Test
  void an_interruption_is_not_taken_for_an_error_of_the_trace() throws Exception {
    Outcome outcome = Simulation.run(scenario("cut 0.4"), program, "clears");
    SystemUnderTest system =
        SystemUnderTest.simulated(JavaProject.of(directory), program, List.of("clears"));
    Thread.currentThread().interrupt();
    assertThatIllegalStateException().isThrownBy(() -> Tracer.of(system, outcome));
    assertThat(Thread.interrupted()).isTrue();
  }

  @Test
  void looking_runs_no_code_of_the_program_and_reorders_nothing() throws Exception {
    Trace trace = trace("awkward", "cut 0.4").orElseThrow();
    assertThat(rows(trace))
        .contains("view: [] -> ?")
        .anyMatch(text -> text.startsWith("looks: 0 -> "));
    assertThat(trace.mark().orElseThrow().code()).endsWith("// clears");
    assertThat(trace.lines(80)).hasSizeLessThanOrEqualTo(20).allMatch(line -> line.length() <= 80);
  }

  @Test
  void log_lines_are_shown_in_order_even_if_nothing_is_lost() throws Exception {
    Trace trace = trace("logs", "cut 0.4").orElseThrow();
    assertThat(trace.mark()).isEmpty();
    assertThat(String.join("\n", trace.lines(80)))
        .containsSubsequence("\"first\"", "\"second\"", "\"INFO: third\"", "\"fourth\"")
        .doesNotContain("more log lines");
  }

  @Test
  void a_run_in_which_nothing_is_lost_thrown_or_logged_has_no_trace() throws Exception {
    assertThat(trace("none", "cut 0.4")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "values.forEach(Objects::requireNonNull);, false",
    "values.forEach(Long::intValue);, false",
    "copy.forEach(values::add);, true"
  })
  void only_a_loop_over_an_empty_collection_has_nothing_to_go_through(
      String loop, boolean isEmpty, @TempDir Path own) throws Exception {
    LoadedProgram looping =
        Source.load(own, Source.program(loop, "List<Long> copy = new ArrayList<>();"));
    List<String> rows = rows(trace(looping, "none", "cut 0.4").orElseThrow());
    assertThat(rows.contains("the loop has nothing to iterate over")).isEqualTo(isEmpty);
  }

  @Test
  void a_replay_that_differs_from_the_failure_is_not_shown() throws Exception {
    assertThat(text("differs")).isEqualTo("No trace: the replay differed from the original run.");
  }

  private static String text(String mistake) throws Exception {
    return String.join("\n", trace(mistake, "cut 0.4").orElseThrow().lines(80));
  }

  private static List<String> rows(Trace trace) {
    return trace.passages().stream()
        .flatMap(event -> event.rows().stream())
        .map(Row::text)
        .toList();
  }

  private static Optional<Trace> trace(String mistake, String fault) throws Exception {
    return trace(program, mistake, fault);
  }

  private static Optional<Trace> trace(LoadedProgram program, String mistake, String fault)
      throws Exception {
    return trace(program, mistake, scenario(fault));
  }

  private static Optional<Trace> trace(LoadedProgram program, String mistake, Scenario scenario)
      throws Exception {
    return Traced.of(program, mistake, scenario).trace();
  }

  private static Scenario scenario(String fault) throws Exception {
    String written =
        fault.equals("crash")
            ? "'fault': 'crash', 'from': '0.1 s', 'to': '0.2 s', 'nodes': ['n0']"
            : "'fault': 'partition', 'from': '0 s', 'to': '%s s', 'cut': ['n0 -> n1']"
                .formatted(fault.substring("cut ".length()));
    return Traced.scenario(
        """
        {'node-count': 2, 'operations': [{'at': '0 s', 'node': 'n0', 'broadcast': 100}],
         'faults': [{%s}]}
        """
            .formatted(written));
  }
}
