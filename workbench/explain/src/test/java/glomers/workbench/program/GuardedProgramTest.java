package glomers.workbench.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.TrialStart;
import glomers.workbench.finding.Finding;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Seeds;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a program's mistakes do to a simulation: each is named, and none stops the workbench. */
class GuardedProgramTest {
  private static final Scenario SCENARIO = ScenarioBuilder.of(Challenge.C3A).seconds(2).build();

  private static final String RPC =
      "node.rpc(\"n0\", new Read(), ReadOk.class, java.time.Duration.ofSeconds(1)).toCompletableFuture()";

  @TempDir private Path directory;
  private final List<String> log = new ArrayList<>();

  @Test
  void a_program_without_mistakes_gets_no_finding() throws Exception {
    Outcome outcome = simulate("", "");
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.findings()).isEmpty();
  }

  @Test
  void a_handler_that_throws_is_logged_and_the_test_goes_on() throws Exception {
    Outcome outcome = simulate("if (value == 3) throw new IllegalStateException(\"boom\");", "");
    assertThat(outcome.completed()).isTrue();
    assertThat(log).singleElement().asString().contains("boom", "at Mine.broadcast(Mine.java:20)");
    assertThat(simulate("broadcast(request);", "").completed()).isTrue(); // StackOverflowError
  }

  @Test
  void a_full_disk_is_no_fault_of_the_program() throws Exception {
    UncheckedIOException full =
        new UncheckedIOException(new IOException("No space left on device"));
    NodeLog log =
        (node, now, text) -> {
          throw full;
        };
    Supplier<NodeProgram> program = load("node.log(\"got \" + value);", "");
    assertThatThrownBy(() -> TestRuns.logged(SCENARIO, program, log)).isSameAs(full);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RPC.join();",
        "List.of(RPC).forEach(CompletableFuture::join);",
        "Runnable waits = RPC::join; waits.run();",
        "node.runLater(java.time.Duration.ZERO, UNSENT::join);",
        "Callable<?> gets = RPC::get; try { gets.call(); } catch (Exception e) { }",
        "try { RPC.join(); } catch (Throwable e) { e.printStackTrace(); }",
        "RPC.thenRun(() -> RPC.join());"
      })
  void a_handler_that_waits_for_a_reply_is_named_with_its_line(String code) throws Exception {
    Outcome outcome =
        simulate(
            code.replace("UNSENT", "RPC.thenCompose(_ -> new CompletableFuture<>())")
                .replace("RPC", RPC),
            "");
    assertThat(outcome.findings())
        .extracting(Finding::message)
        .contains(
            "n0 made a blocking call at Mine.java:20, in broadcast. While a handler, a callback or a timer task waits, the messages or timers behind it wait, too. To handle a reply when it arrives, use node.rpc(…).thenAccept(reply -> …) or whenComplete((reply, failure) -> …). To wait without holding up the node, start a thread: Thread.startVirtualThread(() -> …)");
    assertThat(outcome.exceptions()).isEmpty();
    assertThat(log).isEmpty();
  }

  @Test
  void what_a_halted_handler_prints_does_not_appear_later() throws Exception {
    for (String text : List.of("late", "later, and longer")) {
      simulate(
          "try { %s.join(); } finally { System.err.println(\"%s\"); }".formatted(RPC, text), "");
    }
    simulate("System.err.println(\"next\");", "");
    assertThat(log).isNotEmpty().containsOnly("next");
  }

  @Test
  void a_null_future_is_not_a_blocking_call() throws Exception {
    assertThat(simulate("CompletableFuture<Long> none = null; none.join();", "").completed())
        .isTrue();
    assertThat(log.get(0)).contains("NullPointerException");
  }

  @Test
  void a_handler_may_call_what_waits_only_at_other_times() throws Exception {
    String token =
        "private final BlockingQueue<String> token = new ArrayBlockingQueue<>(1, true,"
            + " List.of(\"\"));";
    Outcome outcome =
        simulate(
            "try { token.put(token.take()); } catch (InterruptedException e) { }"
                + " CompletableFuture.completedFuture(5).join(); Thread.onSpinWait();"
                + " List.of(CompletableFuture.completedFuture(5)).forEach(CompletableFuture::join);",
            token);
    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
  }

  @Tag("slow")
  @Test
  void a_handler_that_loops_for_ever_is_named_with_its_message_and_line() throws Exception {
    Outcome outcome = simulate("while (value == 3) { }", "");
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(outcome.findings())
        .extracting(Finding::kind)
        .containsOnlyOnce("handler-timeout")
        .doesNotContain("program-failed");
    assertThat(text(outcome, "handler-timeout"))
        .startsWith("n0 did not finish handling c2 -> n0 {\"type\":\"broadcast\",\"message\":")
        .contains(",\"msg_id\":6} within 2 s. Its thread was running at Mine.java:20, in broadcast")
        .contains("All nodes of a simulation share one thread")
        .endsWith("Look for an infinite loop or a blocking call");
  }

  @Tag("slow")
  @Test
  void a_handler_that_waits_and_a_task_of_a_timer_are_named_as_such() throws Exception {
    Outcome outcome =
        simulate(
            "node.runLater(java.time.Duration.ZERO, this::task);",
            """
            private void task() {
              var lock = new java.util.concurrent.locks.StampedLock(); lock.writeLock(); lock.writeLock();
            }
            """);
    assertThat(text(outcome, "handler-timeout"))
        .startsWith("n0 did not finish running a timer task within 2 s. Its thread was waiting at")
        .contains("Mine.java:10, in task");
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "while (value >= 0) node.nanoTime();",
        "while (value >= 0) { }",
        "do { try { values.clear(); } catch (Throwable t) { } } while (value >= 0);",
        "java.util.stream.LongStream.iterate(0, i -> i).forEach(i -> { });"
      })
  void an_abandoned_handler_ends(String loop) throws Exception {
    Path ended = directory.resolve("ended");
    simulate("try { %s } finally { new java.io.File(\"%s\").mkdir(); }".formatted(loop, ended), "");
    while (!Files.exists(ended)) {
      TimeUnit.MILLISECONDS.sleep(10); // the timeout of this test interrupts it
    }
  }

  @Tag("slow")
  @Test
  void a_program_that_does_not_end_ends_a_sweep_and_an_exploration() throws Exception {
    Supplier<NodeProgram> program = load("while (value >= 0) { }", "");
    assertThat(Seeds.run(SCENARIO, 100, program))
        .singleElement()
        .satisfies(result -> assertThat(result.isHandlerTimeout()).isTrue())
        .extracting(SeedResult::seed)
        .isEqualTo(0L);
    ExplorationResult explored = Exploration.of(program).run();
    assertThat(explored.unjudged()).isEqualTo(1);
    assertThat(explored.covered()).isZero();
    assertThat(explored.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(explored.counterexample().orElseThrow().problem())
        .contains("n0 did not finish handling", "\"message\":101", "Mine.java:20");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "if (value > 0) throw new java.lang.Error(\"boom\"); // threw java.lang.Error: boom",
        "values.add((long) new int[Integer.MAX_VALUE].length); // ran out of memory"
      })
  void an_error_that_nobody_catches_ends_the_test_with_its_line(String code) throws Exception {
    Outcome outcome = simulate("if (value == 3) " + code, "");
    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(text(outcome, "program-failed"))
        .startsWith(
            "n0 " + code.split("// ")[1] + " while handling c2 -> n0 {\"type\":\"broadcast\"")
        .endsWith(", at Mine.java:20, in broadcast");
  }

  /** It uses a plain error, because a JVM gives only its first four lacks of memory a stack. */
  @Test
  void an_error_that_nobody_catches_leaves_a_search_unknown_and_names_its_line() throws Exception {
    ExplorationResult explored =
        Exploration.of(load("if (value > 0) throw new java.lang.Error(\"boom\");", "")).run();
    assertThat(explored.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(explored.counterexample().orElseThrow().problem())
        .contains("threw java.lang.Error: boom", "Mine.java:20");
  }

  @Test
  void what_it_prints_is_logged_and_only_stdout_is_a_finding() throws Exception {
    Outcome outcome =
        simulate(
            "if (value > 1) return; System.out.println(\"got \" + value); System.out.print(\"x\");"
                + " new Exception(\"trace\").printStackTrace();",
            "");
    assertThat(log)
        .contains("got 0", "x", "got 1", "java.lang.Exception: trace")
        .anyMatch(line -> line.startsWith("\tat Mine.broadcast("));
    assertThat(text(outcome, "prints-to-stdout"))
        .startsWith("n0 printed 'got 0' to System.out. A node's STDOUT is only for messages")
        .endsWith("(4 occurrences)");
    assertThat(outcome.verdict()).isNotEqualTo(Verdict.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "static { fail(); } // a static initializer threw",
        "public Mine() { fail(); } // the constructor of Mine threw",
        "static final Object LAST; static { fail(); LAST = null; } // a static initializer threw"
      })
  void a_program_that_can_not_be_made_is_named_with_the_line(String members) throws Exception {
    String fail = "\nprivate static void fail() { throw new IllegalStateException(\"boom\"); }";
    Supplier<NodeProgram> program = load("", members + fail);
    String text =
        members.split("// ")[1] + " java.lang.IllegalStateException: boom, at Mine.java:10";
    assertThat(TrialStart.of("the program", program, List.of()).map(TrialStart.Problem::text))
        .hasValueSatisfying(problem -> assertThat(problem).contains(text));
    Outcome outcome = Simulation.run(SCENARIO, load("", members + fail));
    assertThat(text(outcome, "not-startable")).contains(text, ", in fail");
  }

  @Tag("slow")
  @Test
  void a_program_whose_start_does_not_end_is_named_before_the_test() throws Exception {
    Supplier<NodeProgram> program = load("", "static { for (int i = 0; i >= 0; i = i) { } }");
    assertThat(TrialStart.of("the program", program, List.of()))
        .hasValueSatisfying(problem ->
            assertThat(problem.text())
                .startsWith("the program did not finish starting within 2 s")
                .contains("Mine.java:9"));
  }

  @Test
  void a_thread_of_its_own_that_uses_the_node_is_named() throws Exception {
    // The compiler's rules refuse it, but a library may start a thread, too.
    Outcome outcome =
        simulate(
            "var started = new FutureTask<>(() -> node.log(\"hello\"), 1);"
                + " try { Thread.class.getConstructor(Runnable.class, String.class).newInstance(started, \"mine\").start(); } catch (Exception e) {}"
                + " while (!started.isDone()) { }",
            "");
    assertThat(text(outcome, "not-simulated"))
        .contains("the program used its Node object from a real thread, 'mine'", "--real");
    assertThat(outcome.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(log).doesNotContain("hello");
  }

  private Outcome simulate(String inBroadcast, String members) throws Exception {
    log.clear();
    return TestRuns.logged(SCENARIO, load(inBroadcast, members), (_, _, text) -> log.add(text));
  }

  private Supplier<NodeProgram> load(String inBroadcast, String members) throws Exception {
    return Source.load(directory, Source.program(inBroadcast, members));
  }

  private static String text(Outcome outcome, String kind) {
    Optional<Finding> finding =
        outcome.findings().stream().filter(f -> f.kind().equals(kind)).findFirst();
    assertThat(finding).as(outcome.findings().toString()).isPresent();
    return finding.get().message();
  }
}
