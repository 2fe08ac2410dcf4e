package glomers.workbench.trace;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.Source;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Traces of message storms. The program's argument chooses its mistake. */
@Tag("golden")
class StormLapTest {
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;

      public class Mine implements NodeProgram {
        record Tell(long value) implements Body {}
        record Ask() implements Body {}
        record Beat() implements Body {}

        private final Set<Long> values = new LinkedHashSet<>();
        private String mistake;
        private Node node;

        public String name() { return "mine"; }

        public void start(Node node, List<String> args) {
          this.node = node;
          mistake = args.get(0);
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, this::broadcast);
          node.on(Tell.class, this::tell);
          node.on(Ask.class, request -> node.send(request.src(), new Tell(100)));
          node.on(Beat.class, request -> {});
          if (mistake.endsWith("heartbeat")) node.every(Duration.ofMillis(10), this::beat); else if (mistake.equals("refills")) node.every(Duration.ofMillis(5), this::flush);
        }

        private void beat() {
          node.log("beat");
          node.send(next(), new Beat());
        }

        private void broadcast(Request<Broadcast> request) {
          Tell tell = new Tell(request.body().message());
          values.add(tell.value);
          node.reply(request, new BroadcastOk());
          switch (mistake) {
            case "late, heartbeat" -> node.runLater(Duration.ofSeconds(9), () -> fast(tell));
            case "fast", "all fast", "fast, heartbeat" -> fast(tell);
            case "every" -> every(tell);
            case "cancels" -> cancels(tell);
            case "burst" -> { for (int i = 0; i < 3000; i++) node.send(next(), tell); node.log("sent"); }
            case "timeout" -> impatient(tell); case "wrong reply" -> insist(tell);
            default -> node.send(next(), tell);
          }
        }

        private void tell(Request<Tell> request) {
          boolean isNew = values.add(request.body().value());
          switch (mistake) {
            case "echo" -> relay(request);
            case "reference" -> { if (request.src() != new String(next())) node.send(next(), request.body()); }
            case "more timers" -> node.every(Duration.ofMillis(200), () -> node.send(request.src(), request.body()));
            case "ring" -> node.send(next(), request.body()); case "wrong reply" -> node.reply(request, new Ask());
            case "ping-pong" -> node.send(request.src(), new Ask());
            case "refills" -> pending.add(request.body()); case "all fast" -> { if (isNew) fast(request.body()); } default -> {}
          }
        }

        private void relay(Request<Tell> request) {
          for (String peer : node.peers()) {
            if (!peer.equals(request.src())) {
              node.send(peer, request.body());
            }
          }
        }

        private void fast(Tell tell) {
          node.send(next(), tell);
          node.runLater(Duration.ofMillis(1), () -> fast(tell));
        }

        private void every(Tell tell) {
          node.send(next(), tell);
          node.every(Duration.ofMillis(500), () -> every(tell));
        }

        private void cancels(Tell tell) {
          node.send(next(), tell);
          node.runLater(Duration.ofSeconds(1), () -> {}).cancel();
          node.runLater(Duration.ofMillis(1), () -> cancels(tell));
        }

        private void impatient(Tell tell) {
          node.rpc(next(), tell, Beat.class, Duration.ofMillis(1)).whenComplete((none, error) -> impatient(tell));
        }

        private void insist(Tell tell) {
          node.rpc(next(), tell, Beat.class, Duration.ofSeconds(5)).whenComplete((none, error) -> insist(tell));
        }
        private final Set<Tell> pending = new LinkedHashSet<>();
        private void flush() {
          pending.forEach(tell -> node.peers().forEach(peer -> node.send(peer, tell)));
          pending.clear();
        }
        private String next() {
          List<String> all = node.nodeIds();
          return all.get((all.indexOf(node.id()) + 1) % all.size());
        }
      }
      """;

  private static final String BY_MESSAGES = "Each message triggers the next, without a timer.";
  private static final String WAIT = "Wait between retries";

  @TempDir static Path directory;
  private static LoadedProgram program;

  @BeforeAll
  static void compile() throws Exception {
    program = Source.load(directory, PROGRAM);
  }

  @Test
  void a_value_goes_round_nodes_that_already_have_it_and_the_lap_replaces_the_guess()
      throws Exception {
    Traced echo = storm("echo", 3);
    assertGolden("echo", echo.text() + "\n");
    assertThat(echo.text().split("returns false: nothing is new", -1)).hasSize(5);
    assertThat(echo.text()).endsWith(BY_MESSAGES).doesNotContain("from a client");
    assertThat(echo.original()).contains("The usual cause");
    assertThat(echo.reworded()).doesNotContain("The usual cause").contains("again and again");
  }

  @Test
  void a_comparison_by_reference_is_shown_with_its_equal_operands() throws Exception {
    assertThat(storm("reference", 2).text()).contains("!= new String(next()) (n1 vs n1)");
  }

  @Test
  void without_a_timer_there_is_no_advice_to_wait() throws Exception {
    Traced pingPong = storm("ping-pong", 2);
    assertThat(pingPong.text()).contains("sends ask", "sends tell 100").endsWith(BY_MESSAGES);
    assertThat(pingPong.original()).contains(WAIT);
    assertThat(pingPong.reworded()).doesNotContain(WAIT);
  }

  @Test
  void a_fast_timer_is_shown_with_its_line_and_keeps_the_advice_to_wait() throws Exception {
    Traced fast = storm("fast", 2);
    assertThat(fast.text())
        .contains(lineOf("ofMillis(1), () -> fast") + "  sets timer")
        .endsWith("A timer triggers the next message.");
    assertThat(fast.reworded()).contains(WAIT).doesNotContain("already had");
  }

  @Test
  void a_lap_of_timers_leaves_the_guess_standing_if_the_sender_keeps_receiving_the_value()
      throws Exception {
    Traced refills = storm("refills", 3);
    assertThat(refills.text()).endsWith("A timer triggers the next message.");
    assertThat(refills.reworded()).endsWith("a node passes on a value that it already had");
  }

  @Test
  void a_sender_that_ignores_the_values_that_it_receives_is_not_suspected_of_relaying_them()
      throws Exception {
    Traced both = storm("all fast", 2);
    assertThat(both.original()).contains("already had");
    assertThat(both.reworded()).doesNotContain("already had");
  }

  @Test
  void the_lap_says_why_an_rpc_failed_although_the_library_logs_that_only_once() throws Exception {
    assertThat(storm("wrong reply", 2).text())
        .contains("an RPC fails because it expects beat, but n1 replied with");
  }

  @Test
  void timers_that_multiply_are_counted() throws Exception {
    Traced every = storm("every", 2);
    assertThat(every.text()).endsWith("In this lap, one timer fires, and two are set.");
    assertThat(every.reworded()).contains("sped up").doesNotContain("Perhaps");
  }

  @Test
  void a_cancelled_timer_does_not_count_as_growth() throws Exception {
    assertThat(storm("cancels", 2).text()).endsWith("A timer triggers the next message.");
  }

  @Test
  void a_slow_timer_that_does_not_multiply_in_its_lap_leaves_the_guess_standing() throws Exception {
    Traced slow = storm("more timers", 2);
    assertThat(slow.text()).endsWith("A timer triggers the next message.");
    assertThat(slow.reworded()).isEqualTo(slow.original()).containsPattern("sped up|usual cause");
  }

  @Test
  void a_storm_within_one_handler_has_no_lap_but_its_log_is_shown() throws Exception {
    Traced burst = storm("burst", 2);
    assertThat(burst.text()).contains("logs \"sent\"").doesNotContain("triggers");
  }

  @Test
  void a_timeout_is_not_called_a_timer() throws Exception {
    assertThat(storm("timeout", 2).text()).endsWith("An RPC's timeout triggers the next message.");
  }

  @Test
  void a_heartbeat_is_never_shown_as_the_storm() throws Exception {
    assertThat(storm("fast, heartbeat", 2).text()).contains("tell 100").doesNotContain("beat");
    assertThat(storm("late, heartbeat", 2).trace()).isEmpty();
  }

  @Test
  void a_long_lap_keeps_its_two_ends_and_says_what_it_omits() throws Exception {
    Traced ring = storm("ring", 9);
    assertThat(ring.text()).contains("… 5 events omitted, on n").contains(BY_MESSAGES);
    List<Trace.Passage> shown = ring.trace().orElseThrow().shownPassages(120);
    assertThat(shown.get(0).node()).isEqualTo(shown.get(shown.size() - 1).node());
    assertThat(ring.text().lines()).hasSizeLessThanOrEqualTo(20);
  }

  private static long lineOf(String code) {
    return PROGRAM.substring(0, PROGRAM.indexOf(code)).lines().count();
  }

  private static Traced storm(String mistake, int nodes) throws Exception {
    String scenario =
        "{'node-count': %d, 'strict': true, 'operations': [{'at': '0 s', 'node': 'n0', 'broadcast': 100}]}";
    Traced traced = Traced.of(program, mistake, Traced.scenario(scenario.formatted(nodes)));
    assertThat(traced.outcome().abortedBy().orElseThrow().what())
        .isEqualTo(FindingKind.MESSAGE_STORM);
    return traced;
  }
}
