package glomers.workbench.trace;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.Source;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Traces of retries that never end. The program's argument chooses its mistake. */
@Tag("golden")
class RetryRoundTest {
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;

      public class Mine implements NodeProgram {
        record Tell(long value) implements Body {}
        record Told(long value) implements Body {}
        record Owed(String peer, long value) {} record Probe() implements Body {}

        private final Set<Long> values = new LinkedHashSet<>();
        private final Set<Owed> owed = new LinkedHashSet<>();
        private String mistake; private final List<long[]> acked = new ArrayList<>();
        private Node node;

        public String name() { return "mine"; }

        public void start(Node node, List<String> args) {
          this.node = node;
          mistake = args.get(0);
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, this::broadcast);
          node.on(Tell.class, this::tell); node.on(Probe.class, request -> {});
          if (mistake.equals("handler and log")) node.every(Duration.ofMillis(700), () -> node.log("owes " + owed.size()));
          if (mistake.startsWith("handler")) {
            node.on(Told.class, told -> owed.remove(new Owed(told.src(), told.body().value())));
          }
        }

        private void broadcast(Request<Broadcast> request) {
          Owed next = new Owed("n1", request.body().message());
          values.add(next.value);
          owed.add(next);
          retry(next);
          node.reply(request, new BroadcastOk());
        }

        private void tell(Request<Tell> request) {
          Told told = new Told(request.body().value());
          boolean isNew = !mistake.equals("loses") && values.add(told.value);
          switch (mistake) {
            case "other type" -> node.reply(request, new BroadcastOk());
            case "sends" -> node.send("n0", told);
            case "echoes" -> { if (isNew && node.id().equals("n1")) { node.send("n0", request.body()); node.send("n0", told); } }
            case "sends later" -> node.runLater(Duration.ofMillis(700), () -> node.send("n0", told));
            case "only pings" -> node.runLater(Duration.ofMillis(100), () -> node.send("n0", new Topology(Map.of())));
            case "only new" -> { if (isNew) node.reply(request, told); }
            default -> node.reply(request, told);
          }
        }

        private void retry(Owed next) {
          if (mistake.equals("array key") ? acked.contains(new long[] {next.value}) : !mistake.equals("never checks") && !owed.contains(next)) {
            return;
          }
          if (!mistake.startsWith("again")) node.runLater(Duration.ofMillis(500), () -> retry(next));
          if (mistake.equals("handler without id") || mistake.equals("loses")) {
            node.send("n1", new Tell(next.value));
            return;
          }
          Duration timeout = Duration.ofMillis(mistake.matches("impatient|again after timeout|again if unwrapped|again unless unwrapped") ? 300 : 10_000);
          var reply = node.rpc("n1", new Tell(next.value), Told.class, timeout);
          switch (mistake) {
            case "handler", "handler and log" -> {}
            case "handler and callback" -> reply.exceptionally(error -> null);
            case "again if unwrapped" -> reply.whenComplete((told, error) -> {
              if (error instanceof RpcException) {
                retry(next);
              }
            });
            case "again unless unwrapped" -> reply.whenComplete((told, error) -> {
              Throwable inner = error == null ? null : error.getCause();
              if (inner instanceof RpcException) {
                return;
              }
              retry(next);
            });
            case "again after probe" ->
                node.rpc("n1", new Probe(), Told.class, Duration.ofMillis(300))
                    .whenComplete((none, error) -> retry(next));
            case "errors only" -> reply.exceptionally(error -> null);
            case "again after reply" -> reply.thenRun(() -> {
              node.runLater(Duration.ofMillis(500), () -> retry(next));
            });
            case "again after timeout" -> reply.whenComplete((told, error) -> { if (error != null) retry(next); });
            case "empty callback" -> reply.thenAccept(told -> {}); case "array key" -> reply.thenAccept(told -> acked.add(new long[] {told.value}));
            case "other key" -> reply.thenAccept(told -> owed.remove(new Owed("n0", told.value)));
            default -> reply.thenAccept(told -> owed.remove(next));
          }
        }
      }
      """;

  private static final String STRICT = "'strict': true";
  private static final String SLOW = STRICT + ", 'latency': '600 ms'";
  private static final String REPLIES_LOST =
      STRICT
          + ", 'faults': [{'fault': 'partition', 'from': '0 s', 'to': '0.7 s', 'cut': ['n1 -> n0']}]";

  @TempDir static Path directory;
  private static LoadedProgram program;

  @BeforeAll
  static void compile() throws Exception {
    program = Source.load(directory, PROGRAM);
  }

  @Test
  void a_round_is_a_message_its_delivery_the_reply_and_the_next_copy() throws Exception {
    assertGolden("other-key", text("other key", STRICT) + "\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          other key            | owed.remove(Owed(n0, 100)) removes nothing
          array key            | long[] uses Object's equals, so contains misses a key with equal fields
          empty callback       | returns without a change that the trace can see
          other type           | an RPC fails because it expects told, but n1 replied with
          handler              | completes an RPC that has no callback, and handlers don't get replies
          handler and callback | completes an RPC, and handlers don't get replies
          handler without id   | node.reply sends nothing because the request has no msg_id
          sends                | no handler for told
          sends later          | no handler for told
          errors only          | none of the program's code runs
          """)
  void the_round_shows_the_mistake_once_and_marks_no_line(String mistake, String row)
      throws Exception {
    Trace trace = trace(mistake, STRICT).orElseThrow();
    assertThat(String.join("\n", trace.lines(120)))
        .containsOnlyOnce(row)
        .doesNotContain("(lost)", " times)");
    assertThat(text(mistake, REPLIES_LOST)).containsOnlyOnce(row).doesNotContain("(lost)");
    assertThat(trace.mark()).isEmpty();
  }

  @Test
  void the_first_round_shows_that_an_acknowledgement_worked_and_was_then_disregarded()
      throws Exception {
    assertThat(text("never checks", STRICT))
        .contains("owed: [Owed(n1, 100)] -> []")
        .doesNotContain("removes nothing");
  }

  @Test
  void the_next_copy_is_the_first_one_after_the_reply() throws Exception {
    assertThat(text("impatient", SLOW))
        .containsSubsequence(
            "1.200 s  n0: told 100",
            "the reply is ignored because its RPC timed out after 300 ms",
            "1.500 s  n0: timer retry");
  }

  @Test
  void the_timeout_is_that_of_the_rounds_own_rpc() throws Exception {
    assertThat(text("again after timeout", SLOW))
        .containsSubsequence("0.300 s  n0: no reply from n1", "sends tell 100", "1.200 s  n0: told")
        .containsOnlyOnce("no reply");
  }

  @Test
  void a_copy_that_only_another_rpcs_timeout_prompts_still_ends_the_round() throws Exception {
    assertThat(text("again after probe", STRICT))
        .containsSubsequence("sends tell 100", "no reply from n1", "sends tell 100");
  }

  @Test
  void an_acknowledgement_is_followed_instead_of_an_earlier_echo() throws Exception {
    assertThat(text("echoes", STRICT)).contains("n0: told 100 from n1", "no handler for told");
  }

  @Test
  void a_callback_that_sets_a_timer_is_not_said_to_change_nothing() throws Exception {
    assertThat(text("again after reply", STRICT))
        .containsPattern("n0: told 100 from n1\n.* sets timer")
        .doesNotContain("without a change");
  }

  @Test
  void a_failed_test_of_an_errors_class_names_the_class_of_the_tested_object(@TempDir Path other)
      throws Exception {
    String cut =
        "'faults': [{'fault': 'partition', 'from': '0 s', 'to': '1 s', 'cut': ['n0 -> n1']}]";
    assertThat(text("again if unwrapped", cut))
        .contains("error instanceof RpcException (the object's type is CompletionException)");
    String wrongClass = "error != null && error.getCause() instanceof IllegalStateException";
    LoadedProgram unwraps =
        Source.load(other, PROGRAM.replace("error instanceof RpcException", wrongClass));
    assertThat(
            String.join("\n", trace(unwraps, "again if unwrapped", cut).orElseThrow().lines(120)))
        .contains("instanceof IllegalStateException (the object's type is RpcException)")
        .doesNotContain("CompletionException");
    assertThat(text("again unless unwrapped", cut))
        .contains("true: inner instanceof RpcException")
        .doesNotContain("CompletionException");
  }

  @Test
  void a_copy_that_gets_no_answer_is_shown_after_the_fault_that_caused_it() throws Exception {
    assertThat(text("only new", REPLIES_LOST))
        .containsPattern("1.000 s  n1: tell 100 from n0.*; nothing is sent back");
  }

  @Test
  void an_unrelated_message_from_the_peer_is_not_taken_for_its_answer() throws Exception {
    assertThat(text("only pings", STRICT))
        .contains("; nothing is sent back")
        .doesNotContain("topology");
  }

  @Test
  void a_log_line_outside_the_round_is_shown_once() throws Exception {
    assertThat(text("handler and log", STRICT)).containsOnlyOnce("logs \"owes 2\"");
  }

  @Test
  void the_librarys_own_refusal_is_not_described_as_a_call_of_the_program() throws Exception {
    assertThat(text("sends", STRICT)).doesNotContain("node.reply");
  }

  @Test
  void a_lost_value_matters_more_and_its_trace_has_no_decisions() throws Exception {
    assertThat(trace("loses", STRICT).orElseThrow().passages().toString())
        .contains("returns without storing value 100")
        .doesNotContain("node.reply sends nothing");
  }

  @Test
  void retries_that_do_not_fail_the_run_get_no_trace() throws Exception {
    assertThat(trace("other key", "'strict': false")).isEmpty();
  }

  private static String text(String mistake, String settings) throws Exception {
    return String.join("\n", trace(mistake, settings).orElseThrow().lines(120));
  }

  private static Optional<Trace> trace(String mistake, String settings) throws Exception {
    return trace(program, mistake, settings);
  }

  private static Optional<Trace> trace(LoadedProgram program, String mistake, String settings)
      throws Exception {
    String scenario =
        """
        {'node-count': 2, %s, 'operations': [
          {'at': '0 s', 'node': 'n0', 'broadcast': 100}, {'at': '0 s', 'node': 'n0', 'broadcast': 101}]}
        """;
    return Traced.of(program, mistake, Traced.scenario(scenario.formatted(settings))).trace();
  }
}
