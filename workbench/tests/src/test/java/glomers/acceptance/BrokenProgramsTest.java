package glomers.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.docs.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** With default settings, a broken program does not get the exit status 0. */
class BrokenProgramsTest {
  /** The gaps are for what a read shows, and for what a node does with a client's value. */
  private static final String PROGRAM =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      import java.util.concurrent.*;

      public class Mine implements NodeProgram {
        final List<Long> values = new CopyOnWriteArrayList<>();
        Node node;
        public static void main(String[] args) { glomers.common.io.StdioNode.main(Mine::new, args); }
        public String name() { return "mine"; }
        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
          node.on(Read.class, r -> node.reply(r, new ReadOk(%s)));
          node.on(Broadcast.class, r -> {
            values.add(r.body().message());
            node.reply(r, new BroadcastOk());
            if (!node.peers().contains(r.src())) { %s }
          });
        }
        void tell(int peer, Broadcast body) { node.send(node.peers().get(peer), body); }
        void retry(String peer, Broadcast body) {
          node.rpc(peer, body, BroadcastOk.class, Duration.ofSeconds(2))
              .whenComplete((ok, error) -> { if (error != null) retry(peer, body); });
        }
      }
      """;

  private static final String LIST = "List.copyOf(values)";
  private static final String SET = "List.copyOf(new TreeSet<>(values))";
  private static final String TO_EACH_PEER = "for (int i = 0; i < node.peers().size(); i++) ";
  private static final String RETRIES = "node.peers().forEach(peer -> retry(peer, r.body()));";

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(strings = {"simulate mine --seed 1", "simulate mine --seeds 2", "compare mine"})
  void the_cheat_is_invalid_and_hears_that_maelstrom_would_pass_it(String command)
      throws Exception {
    write("java.util.stream.LongStream.range(0, 1000).boxed().toList()", "");
    CommandRun run = run(command + " --challenge 3b --no-report");
    assertThat(run.output()).containsPattern("Maelstrom('s checker)? +would have passed");
    assertThat(run.status()).isOne();
  }

  @Tag("slow")
  @Test
  void a_virtual_thread_that_waits_for_ever_is_shown_with_its_line() throws Exception {
    write(SET, "");
    Path source = directory.resolve("mine/Mine.java");
    String waits = "Thread.startVirtualThread(() -> new CompletableFuture<>().join())";
    Files.writeString(
        source, Files.readString(source).replace("node.reply(r, new ReadOk(" + SET + "))", waits));

    CommandRun run = run("test mine --challenge 3a --time-limit 2 --seed 1 --no-report");

    assertThat(run.output()).contains("is waiting at Mine.java:15, in CompletableFuture.join");
  }

  @Test
  void a_program_that_ignores_half_of_the_broadcasts_is_invalid() throws Exception {
    write(SET, RETRIES);
    Path source = directory.resolve("mine/Mine.java");
    String stores = "values.add(r.body().message());";
    Files.writeString(
        source,
        Files.readString(source)
            .replace(stores, "if (r.body().message() % 2 == 1) return; " + stores));

    CommandRun run = run("simulate mine --challenge 3b --seed 1 --no-report");

    assertThat(run.output()).contains("no-answer", "does not require every request to succeed");
    assertThat(run.status()).isOne();
  }

  @Test
  void a_value_that_the_nodes_repeat_is_invalid_but_the_workload_keeps_its_verdict()
      throws Exception {
    write(LIST, TO_EACH_PEER + "{ tell(i, r.body()); tell(i, r.body()); }");
    CommandRun run = run("simulate mine --challenge 3b --seed 1 --no-report --json");
    JsonNode results = json(run);
    assertThat(results.at("/valid?").asBoolean()).isFalse();
    assertThat(results.at("/workload/valid?").asBoolean()).isTrue();
    assertThat(run.status()).isOne();
  }

  @Test
  void a_value_that_a_client_repeats_fails_only_a_strict_test() throws Exception {
    String command =
        "simulate 3a --seed 1 --no-report --scenario {\"repeat-values\":true,\"node-count\":1}";
    CommandRun run = run(command);
    assertThat(run.output()).contains("duplicate-in-read");
    assertThat(run.status()).isZero();
    assertThat(run(command + " --strict").status()).isOne();
  }

  @Tag("slow")
  @Test
  void a_skipped_mistake_fails_no_later_step() throws Exception {
    write(LIST, RETRIES + RETRIES);
    assertThat(run("simulate mine --challenge 3c --seeds 30 --no-report").status()).isOne();
    CommandRun run = run("learn mine --challenge 3c --once --skip duplicates");
    assertThat(run.status()).as(run.output()).isZero();
  }

  @Tag("slow")
  @Test
  void a_missed_target_fails_the_command_but_the_run_stays_valid() throws Exception {
    CommandRun run = run("simulate 3c-origin --challenge 3e --seed 1 --no-report --json");
    assertThat(json(run).at("/valid?").asBoolean()).isTrue();
    assertThat(run.status()).isOne();
    CommandRun stored = run("analyze store/latest --no-report");
    assertThat(stored.output()).contains("missed: ", "at least one target was missed");
    assertThat(stored.status()).isOne();
    assertThat(run("simulate 3c-origin --challenge 3e --time-limit 1 --seed 1").status())
        .as("targets that are not judged")
        .isZero();
  }

  /** The program is correct with five nodes, and the last read happens to show every value. */
  @Tag("slow")
  @Test
  void a_comparison_counts_values_that_more_time_would_not_deliver() throws Exception {
    write(SET, TO_EACH_PEER + "if (i < 22) tell(i, r.body());");
    run("new 3b project --from mine");
    CommandRun run = run("compare project --seed 1 --no-report");
    assertThat(run.output())
        .contains("Maelstrom's checker would have passed")
        .doesNotContain("--challenge 3d");
    assertThat(run.status()).as(run.output()).isOne();
  }

  @Tag("slow")
  @Test
  void the_flag_program_uses_the_challenge_of_the_project() throws Exception {
    run("new 3c project --from 3b");
    assertThat(run("simulate --program project --seed 1 --no-report").status()).isOne();
  }

  @Test
  void analyze_fails_a_run_that_only_maelstrom_passes() throws Exception {
    String store = Part.HOME.resolve("docs/stores/debug-print").toString();
    CommandRun run = CommandRun.of(directory, "analyze", store, "--no-report", "--json");
    assertThat(json(run).at("/valid?").asBoolean()).isTrue();
    assertThat(run.status()).isOne();
  }

  @Tag("slow")
  @Test
  void a_test_notices_what_a_node_does_after_seconds_of_silence() throws Exception {
    write(SET, "node.runLater(Duration.ofSeconds(8), values::clear);");
    String test = "./glomers test mine --challenge 3a --time-limit 1 --seed 1 --no-report";
    assertThat(Shell.in(directory, Optional.empty()).run(test + "; echo $?")).endsWith("\n1\n");
  }

  @Tag("slow")
  @Test
  void a_race_that_the_program_reports_is_invalid() throws Exception {
    write(SET, "System.err.println(\"WARNING: DATA RACE\");");
    CommandRun run = run("test mine --challenge 3a --time-limit 1 --seed 1 --no-report");
    assertThat(run.output()).contains("data-race");
    assertThat(run.status()).isOne();
  }

  private static JsonNode json(CommandRun run) {
    return JsonMapper.shared().readTree(run.output().substring(run.output().indexOf('{')));
  }

  private void write(String shown, String forClient) throws Exception {
    Path program = Files.createDirectory(directory.resolve("mine"));
    Files.writeString(program.resolve("Mine.java"), PROGRAM.formatted(shown, forClient));
  }

  private CommandRun run(String command) throws Exception {
    return CommandRun.of(directory, command.split(" ", -1));
  }
}
