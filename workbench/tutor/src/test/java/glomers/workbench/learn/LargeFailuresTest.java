package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.ReadRecorder;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.program.Source;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.text.Line;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Failures that first appear in a large run are still reported briefly. */
class LargeFailuresTest {
  /** Batches along a tree. It solves 3e until a test replaces a piece of it. */
  private static final String TREE =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body;
      import glomers.common.protocol.Body.*;
      import java.time.Duration;
      import java.util.*;
      public class Mine implements NodeProgram {
        record Batch(List<Long> values) implements Body {}
        final Set<Long> values = new TreeSet<>();
        final Map<String, Set<Long>> unacked = new TreeMap<>();
        public String name() { return "mine"; }
        void link(List<String> all, int me) {
          if (me > 0) unacked.put(all.get((me - 1) / 5), new TreeSet<>());
          for (int i = 5 * me + 1; i <= 5 * me + 5 && i < all.size(); i++)
            unacked.put(all.get(i), new TreeSet<>());
        }
        void add(long value) { if (values.add(value)) unacked.values().forEach(it -> it.add(value)); }
        public void start(Node node, List<String> args) {
          node.on(Topology.class, r -> { link(node.nodeIds(), node.nodeIds().indexOf(node.id())); node.reply(r, new TopologyOk()); });
          node.on(Read.class, r -> node.reply(r, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, r -> { add(r.body().message()); node.reply(r, new BroadcastOk()); });
          node.on(Batch.class, r -> { r.body().values().forEach(this::add); node.reply(r, new BroadcastOk()); });
          node.every(Duration.ofMillis(250), () -> flush(node));
        }
        void flush(Node node) {
          unacked.forEach((peer, due) -> {
            List<Long> batch = due.stream().toList();
            if (!batch.isEmpty()) node.rpc(peer, new Batch(batch), BroadcastOk.class, Duration.ofSeconds(9)).thenRun(() -> due.removeAll(batch));
          });
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void a_tree_that_leaves_out_a_child_fails_with_one_value_and_a_mark() throws Exception {
    StepFailure failure = failure(run("targets-3e", "i <= 5", "i < 5"));

    assertThat(text(failure))
        .contains("6 nodes, 1 broadcast, 0 faults", "n0, n1, n2, n3, n4 show [100]; n5 shows []");
    assertThat(failure.mark().orElseThrow().line()).isEqualTo(13);
  }

  @Tag("slow")
  @Test
  void an_exception_that_loses_nothing_fails_the_small_run() throws Exception {
    StepFailure failure =
        failure(
            run(
                "targets-3e",
                "new BroadcastOk());",
                "new BroadcastOk()); if (node.id().equals(\"n7\")) throw new IllegalStateException();"));

    assertThat(text(failure)).contains("8 nodes, 1 broadcast");
    assertThat(failure.cause()).isEqualTo(FindingKind.EXCEPTION);
  }

  @Tag("slow")
  @Test
  void a_failure_that_needs_the_full_load_explains_its_missing_value() throws Exception {
    StepFailure failure = failure(run("targets-3e", "due.stream()", "due.stream().limit(6)"));

    assertThat(text(failure))
        .contains("too many events to show")
        .doesNotContain("Smallest")
        .hasSizeLessThan(3000);
    assertThat(text(failure).lines()).filteredOn(it -> it.startsWith("why is")).hasSize(1);
    assertThat(failure.got().text()).doesNotContain("The run had");
  }

  @Tag("slow")
  @Test
  void a_missed_delay_shows_the_route_of_the_slowest_value() throws Exception {
    assertThat(text(failure(run("targets-3e", "(250)", "(1000)"))))
        .containsPattern(
            "(?s)had the longest delay.*by this route:( n\\d+ -> n\\d+ at [\\d.]+ s[,.]){4}");
  }

  @Tag("slow")
  @Test
  void timers_that_multiply_get_no_advice_to_wait() throws Exception {
    StepFailure failure =
        failure(
            run(
                "storm",
                "due.removeAll(batch));",
                "due.removeAll(batch)); if (!batch.isEmpty()) node.every(Duration.ofMillis(100), () -> flush(node));"));

    assertThat(failure.got().text()).contains("100 ms apart").doesNotContain("Wait");
    assertThat(String.join(" ", failure.trace().orElseThrow().lines(200)))
        .contains("one timer fires, and two are set");
  }

  @Test
  void a_loss_that_needs_slow_links_can_be_skipped_without_a_promise() throws Exception {
    StepReport report =
        run(
            "storm",
            "node.rpc(peer, new Batch(batch), BroadcastOk.class, Duration.ofSeconds(9))",
            "node.rpc(peer, new Read(), ReadOk.class, Duration.ofMillis(500)).thenRun(() -> node.send(peer, new Batch(batch)))");

    assertThat(failure(report).replayed().orElseThrow().latency().meanNanos()).isPositive();
    assertThat(report.stepToSkip()).contains("storm");
    assertThat(report.step().whyOptional(failure(report))).isEmpty();
  }

  @Tag("slow")
  @Test
  void a_failure_with_many_values_still_shows_its_fault() throws Exception {
    StepReport report =
        run("challenge-3c", "it -> it.add(value)", "it -> { if (it.size() < 14) it.add(value); }");

    assertThat(text(failure(report)))
        .contains("too many events to show", ") begins")
        .doesNotContain("is asked to");
  }

  @Test
  void a_long_read_is_shortened() {
    assertThat(new ReadRecorder().add(LongStream.range(0, 800).boxed().toList()))
        .hasToString("[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11] and 788 more");
  }

  private StepReport run(String id, String piece, String replacement) throws Exception {
    Subject subject =
        Subjects.simulated("mine", Source.load(directory, TREE.replace(piece, replacement)));
    return Climbs.last(Climbs.bare(Challenge.C3E, id), subject, directory);
  }

  private static String text(StepFailure failure) {
    return failure.told().stream().map(Line::whole).collect(Collectors.joining("\n"));
  }
}
