package glomers.workbench.learn;

import static glomers.workbench.golden.GoldenFile.assertGolden;
import static glomers.workbench.learn.Climbs.failure;
import static glomers.workbench.learn.Climbs.text;
import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.learn.steps.ThreadFindings;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.Source;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.threads.races.Races;
import glomers.workbench.threads.races.Sharing;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("golden")
class RaceCheckTest {
  private static final Ladder LADDER = Ladder.to(Challenge.C3C);

  /** Two peers may send the same value, and both handlers look for it before one adds it. */
  private static final String LOOKS =
      """
      import glomers.common.node.*;
      import glomers.common.protocol.Body.*;
      import java.util.*;
      import java.util.concurrent.*;

      public class Mine implements NodeProgram {
        private volatile List<Long> values = new CopyOnWriteArrayList<>();

        public String name() {
          return "looks";
        }

        public void start(Node node, List<String> args) {
          node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
          node.on(Read.class, request -> node.reply(request, new ReadOk(values)));
          node.on(Broadcast.class, request -> {
            node.reply(request, new BroadcastOk());
            if (!values.contains(request.body().message())) {
              values.add(request.body().message());
              node.peers().stream().filter(peer -> !peer.equals(request.src()))
                  .forEach(peer -> node.send(peer, request.body()));
            }
          });
        }
      }
      """;

  @TempDir private Path directory;

  @Test
  void a_map_without_a_lock_is_named_with_its_two_lines() throws Exception {
    Files.copy(
        Path.of("src/test/resources/races/BroadcastNode.java"),
        directory.resolve("BroadcastNode.java"));
    StepReport last = Climbs.last(LADDER, Subjects.compiled(directory), directory);
    assertThat(last.step().id()).isEqualTo("concurrent");

    assertGolden(
        "map-without-lock", text(last).replaceFirst("learn .* --once", "learn DIR --once"));

    assertThat(last.step().whyOptional(failure(last)))
        .as("a timer takes part in the race")
        .isEmpty();
  }

  @Test
  void an_order_of_calls_that_breaks_a_program_is_shown_at_its_step() throws Exception {
    StepReport last = climb(LOOKS);
    assertThat(last.step().id()).isEqualTo("duplicates");
    StepFailure failure = failure(last);
    assertThat(failure.kind()).hasToString("added-by-two-handlers");
    assertThat(failure.got().text()).isEqualTo("the final read on n0 shows value 1128 twice");
    assertThat(failure.counterexample())
        .first()
        .asString()
        .containsPattern("a message from n1 +\\| broadcast 1128");
    assertThat(failure.counterexample())
        .filteredOn(line -> line.contains("contains: false"))
        .hasSize(2);
  }

  @Test
  void a_copy_that_replaces_another_handler_s_copy_loses_its_value() throws Exception {
    String add = "values.add(request.body().message());";
    String replace =
        "var copy = new ArrayList<>(values); copy.add(request.body().message()); values = copy;";
    StepReport last = climb(LOOKS.replace(add, replace));
    assertThat(last.step().id()).isEqualTo("concurrent");
    assertThat(failure(last).got().text()).contains("is lost: n0 acknowledged it");
  }

  @Test
  void a_value_that_two_handlers_add_hides_no_deadlock() throws Exception {
    String locks =
        """
        {
          synchronized (this) { synchronized (node) {} }
          node.rpc(peer, request.body(), BroadcastOk.class, java.time.Duration.ofSeconds(5))
              .thenRun(() -> { synchronized (node) { synchronized (this) {} } });
        }
        """;

    StepReport last = climb(LOOKS.replace("node.send(peer, request.body())", locks));

    assertThat(last.step().id()).isEqualTo("peers");
    assertThat(failure(last).got().text()).contains("are deadlocked");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "List.of(RPC.toCompletableFuture()).forEach(java.util.concurrent.CompletableFuture::join);",
        "node.runLater(java.time.Duration.ZERO, RPC.toCompletableFuture().thenCompose(_ -> new java.util.concurrent.CompletableFuture<>())::join);",
        "try { RPC.toCompletableFuture().join(); } catch (Throwable e) { values.add(-77L); }",
        "while (true) try { RPC.toCompletableFuture().get(); break; } catch (Exception e) {}",
        "while (true) try { RPC.toCompletableFuture().join(); break; } catch (Throwable e) {}",
        "new Runnable() { public void run() { try { RPC.toCompletableFuture().join(); } catch (Exception e) { run(); } } }.run();"
      })
  void a_blocking_call_is_marked_and_the_error_that_ends_it_is_never_shown(String retry)
      throws Exception {
    StepFailure failure = failureOfSending(retry);
    assertThat(failure.got().text())
        .contains("blocking call at Mine.java:21", "thenAccept")
        .doesNotContain("threw");
    assertThat(failure.trace().orElseThrow().lines(100))
        .anyMatch(it -> it.contains("> 21  makes a blocking call"))
        .noneMatch(it -> it.contains("throws") || it.contains("-77]"));
  }

  @Tag("slow")
  @Test
  void a_loop_that_never_stops_sending_is_named_before_it_fills_the_heap() throws Exception {
    StepFailure failure = failureOfSending("while (true) RPC;");
    assertThat(failure.kind()).hasToString("handler-timeout");
    assertThat(failure.got().text()).contains("running at Mine.java:21");
  }

  @Test
  void two_calls_that_each_wait_for_ever_are_not_a_deadlock() throws Exception {
    LoadedProgram program = Source.load(directory, sending("RPC.toCompletableFuture().join();"));
    ThreadFindings threads = new ThreadFindings(program, List.of());
    assertThat(threads.interleaving(Sharing.PEERS).orElseThrow().failure().text())
        .startsWith("a thread waits forever at Mine.java:21");
  }

  /** Only the race detector's run has small values. */
  @ParameterizedTest
  @CsvSource({"value < 50, race", "true, unlocked"})
  void a_lock_that_is_never_released_is_not_called_a_missing_lock(String keeps, String kind)
      throws Exception {
    String members =
        """
        final java.util.concurrent.locks.Lock lock = new java.util.concurrent.locks.ReentrantLock();
        final List<Long> values = new ArrayList<>();
        void add(long value) { lock.lock(); values.add(value); if (!(%s)) lock.unlock(); }
        List<Long> copy() { lock.lock(); try { return List.copyOf(values); } finally { lock.unlock(); } }\
        """;
    StepFailure failure = failureOf(members.formatted(keeps), "copy()");
    assertThat(failure.got().text()).contains("without releasing the lock taken at Mine.java:5");
    assertThat(failure.kind()).hasToString(kind);
  }

  private StepFailure failureOfSending(String code) throws Exception {
    Subject subject = Subjects.compiled(directory, sending(code));
    return failure(Climbs.last(Climbs.only(LADDER, "peers"), subject, directory));
  }

  private static String sending(String code) {
    String rpc =
        "node.rpc(peer, request.body(), BroadcastOk.class, java.time.Duration.ofSeconds(2))";
    return LOOKS.replace("node.send(peer, request.body())", "{" + code.replace("RPC", rpc) + "}");
  }

  @Test
  void a_message_storm_hides_no_missing_lock() throws Exception {
    String storm =
        LOOKS
            .replace("CopyOnWriteArrayList", "ArrayList")
            .replace("if (!values.contains(request.body().message()))", "synchronized (values)");
    assertThat(
            Races.find(RewrittenProgram.of(Source.load(directory, storm).compiled(), List.of()))
                .races())
        .singleElement()
        .satisfies(
            race -> assertThat(race.text()).contains("`values`", "by a lambda in `start` ("));
  }

  @Test
  void a_race_marks_its_field_locks_and_accesses_even_on_equal_lines_of_two_files()
      throws Exception {
    String reader =
        "class Other { static java.util.List<Long> copy(Mine m) {\nsynchronized (Other.class) {\n\n\nreturn java.util.List.copyOf(m.values); } } }";
    Files.writeString(directory.resolve("Other.java"), reader);
    String members =
        "final List<Long> values = new ArrayList<>();\n\nsynchronized void add(long value) { values.add(value); }";

    StepFailure failure = failureOf(members, "Other.copy(this)");
    assertThat(failure.got().text()).contains("`copy` (Other.java:5)");
    assertThat(markedLines(failure))
        .containsExactly("Mine.java:3", "Mine.java:5", "Other.java:2", "Other.java:5");
  }

  @Test
  void the_lines_of_an_interleaving_are_marked() throws Exception {
    String members =
        """
        volatile List<Long> values = List.of();
        void add(long value) {
          List<Long> copy = new ArrayList<>(values);
          copy.add(value);
          values = copy;
        }\
        """;
    assertThat(markedLines(failureOf(members, "values")))
        .containsExactly("Mine.java:5", "Mine.java:6", "Mine.java:7", "Mine.java:13");
  }

  private StepFailure failureOf(String members, String read) throws Exception {
    String source =
        """
        import glomers.common.node.*; import glomers.common.protocol.Body.*; import java.util.*;
        public class Mine implements NodeProgram {
          %s
          public String name() { return "mine"; }
          public void start(Node node, List<String> args) {
            node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
            node.on(Read.class, r -> node.reply(r, new ReadOk(%s)));
            node.on(Broadcast.class, r -> { add(r.body().message()); node.reply(r, new BroadcastOk()); });
          }
        }\
        """;
    return failure(climb(source.formatted(members, read)));
  }

  private List<String> markedLines(StepFailure failure) throws Exception {
    List<Path> files = List.of(directory.resolve("Mine.java"), directory.resolve("Other.java"));
    List<String> marked = new ArrayList<>();
    for (SourceExcerpt excerpt : SourceExcerpt.of(failure, files)) {
      excerpt.lines().stream()
          .filter(SourceExcerpt.Line::isNamed)
          .forEach(line -> marked.add(excerpt.file() + ":" + line.number()));
    }
    return marked;
  }

  private StepReport climb(String source) throws Exception {
    return Climbs.last(LADDER, Subjects.compiled(directory, source), directory);
  }
}
