package glomers.workbench.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.file.ScenarioFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What waits hold up, what faults do to threads, and what a simulation can't imitate. */
@NeedsThreads
class NodeThreadsTest {
  private static final Scenario ONE_NODE = ScenarioBuilder.of(Challenge.C3A).seconds(2).build();
  private static final String RPC =
      "node.rpc(\"n0\", new Read(), ReadOk.class, Duration.ofSeconds(1))";

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RPC.toCompletableFuture().get(1, SECONDS);",
        "CompletableFuture.allOf(RPC.toCompletableFuture()).join();",
        "var l = new CountDownLatch(1); RPC.whenComplete((_, _) -> l.countDown()); l.await();"
      })
  void a_handler_must_not_wait_for_a_reply_but_a_thread_may(String code) throws Exception {
    String waits = code.replace("RPC", RPC);

    assertThat(Simulation.run(ONE_NODE, Snippets.inHandler(directory, waits, "")).reason())
        .hasValueSatisfying(it ->
            assertThat(it.message()).contains("blocking call at Mine.java:8", "start a thread"));
    assertThat(Simulation.run(ONE_NODE, Snippets.inThread(directory, waits, "")).findings())
        .allMatch(it -> it.is(FindingKind.SENDS_TO_ITSELF));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Thread.sleep(20);",
        "var f = new CompletableFuture<>(); node.runLater(Duration.ofMillis(5), () -> f.complete(1)); f.join();"
      })
  void any_other_wait_of_a_handler_only_takes_time(String code) throws Exception {
    Outcome outcome = Simulation.run(ONE_NODE, Snippets.inHandler(directory, code, ""));

    assertThat(outcome.verdict()).isEqualTo(Verdict.VALID);
    assertThat(outcome.findings()).isEmpty();
  }

  @Test
  void a_timer_task_that_sleeps_holds_up_all_timers_but_no_thread() throws Exception {
    String code =
        """
        node.runLater(Duration.ofMillis(1), safe(() -> Thread.sleep(100)));
        node.runLater(Duration.ofMillis(2), () -> say("timer"));
        Thread.sleep(50); say("thread");
        """;

    assertThat(ConcurrentJavaTest.log(Snippets.inThread(directory, code, ""), ONE_NODE))
        .isEqualTo("50 thread, 101 timer");
  }

  @Test
  void a_handler_that_sleeps_holds_up_only_the_senders_that_share_its_thread() throws Exception {
    String code = "say(\"handles\"); Thread.sleep(100);";
    Scenario threeClients =
        scenario(
            """
            "concurrency": 3, "operations": [{"at": "0 s", "node": "n0", "broadcast": 1},
            {"at": "0.01 s", "node": "n0", "broadcast": 2}, {"at": "0.02 s", "node": "n0", "broadcast": 3}]
            """);

    assertThat(ConcurrentJavaTest.log(Snippets.inHandler(directory, code, ""), threeClients))
        .isEqualTo("0 handles, 10 handles, 100 handles");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          go(this::hold); Thread.sleep(1); synchronized (this) {}                    | waits for a lock at Mine.java:8, in run. The thread that holds the lock sleeps at Mine.java:6
          go(() -> { lock.lock(); hold(); }); Thread.sleep(1); lock.lock();           | waits for a lock at Mine.java:8, in run. The thread that holds the lock sleeps at Mine.java:6
          go(lock::lock); Thread.sleep(1); lock.lock();                               | has finished without releasing it
          new LinkedBlockingQueue<Long>().take();                                     | waits for a queue at Mine.java:8, in run. To wait without holding up the node, start a thread
          synchronized (this) { wait(); }                                             | waits for notify at Mine.java:8
          while (values != null) Thread.sleep(100);                                   | The handler of broadcast holds up other messages while it sleeps at Mine.java:8
          """)
  void a_node_that_stops_answering_says_which_line_waits_for_what(String code, String words)
      throws Exception {
    String members =
        "final Lock lock = new ReentrantLock(); synchronized void hold() throws Exception { DAYS.sleep(1); }";
    Outcome outcome = Simulation.run(ONE_NODE, Snippets.inHandler(directory, code, members));

    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(outcome.findings()).filteredOn(it -> it.message().contains(words)).hasSize(1);
  }

  @Test
  void a_pause_stops_threads_and_a_crash_forgets_them() throws Exception {
    String code =
        "try { for (int i = 0; i < 3; i++) { Thread.sleep(100); say(i); } } finally { say(\"end\"); }";
    LoadedProgram program = Snippets.inThread(directory, code, "");
    String fault =
        "\"faults\": [{\"fault\": \"%s\", \"from\": \"0.15 s\", \"to\": \"0.65 s\", \"nodes\": [\"n0\"]}]";

    assertThat(ConcurrentJavaTest.log(program, scenario(fault.formatted("pause"))))
        .isEqualTo("100 0, 650 1, 750 2, 750 end");
    assertThat(ConcurrentJavaTest.log(program, scenario(fault.formatted("crash"))))
        .isEqualTo("100 0, (crashed), (started again), 750 0, 850 1, 950 2, 950 end");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RPC.toCompletableFuture().join();  | n0's thread threw CompletionException at Mine.java:8, caused by RpcException
          Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> List.of().getFirst(), 1, 1, SECONDS); | n0's task threw NoSuchElementException at Mine.java:8, and never ran again
          """)
  void an_exception_that_ends_a_thread_or_a_periodic_task_is_named(String code, String words)
      throws Exception {
    String unanswerable = RPC.replace("new Read()", "new BroadcastOk()");
    LoadedProgram program = Snippets.inThread(directory, code.replace("RPC", unanswerable), "");

    assertThat(Simulation.run(ONE_NODE, program).findings())
        .anyMatch(it -> it.message().startsWith(words));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while (values != null) Thread.yield();",
        "while (true) new Thread(safe(() -> DAYS.sleep(1))).start();",
        "new ScheduledThreadPoolExecutor(1).getQueue().clear();",
        "new Exchanger<>().exchange(1, 1, DAYS);",
        "var m = new ConcurrentHashMap<>(); for (int i = 0; i < 2; i++) go(() -> m.compute(1, (_, _) -> { LockSupport.parkNanos(1); return 1; }));"
      })
  void what_can_not_be_simulated_is_unknown_and_has_its_line(String code) throws Exception {
    Outcome outcome = Simulation.run(ONE_NODE, Snippets.inThread(directory, code, ""));

    assertThat(outcome.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(outcome.reason().orElseThrow().message()).contains("Mine.java:8", "--real");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "go(this::run);",
        "for (int i = 0; i < 4; i++) go(() -> { Thread.sleep(100); run(); });"
      })
  void threads_that_start_threads_without_end_are_named_with_their_line(String code)
      throws Exception {
    Outcome outcome = Simulation.run(ONE_NODE, Snippets.inThread(directory, code, ""));

    assertThat(outcome.verdict()).isEqualTo(Verdict.INVALID);
    assertThat(outcome.reason().orElseThrow().message())
        .startsWith("n0's threads start threads without end at Mine.java:");
  }

  @Test
  void a_fixed_rate_makes_up_for_a_pause() throws Exception {
    String code =
        "var f = Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> say(1), 100, 100, MILLISECONDS); Thread.sleep(450); f.cancel(false);";
    Scenario paused =
        scenario(
            "\"faults\": [{\"fault\": \"pause\", \"from\": \"0.15 s\", \"to\": \"0.35 s\", \"nodes\": [\"n0\"]}]");

    assertThat(ConcurrentJavaTest.log(Snippets.inThread(directory, code, ""), paused))
        .isEqualTo("100 1, 350 1, 350 1, 400 1");
  }

  @Tag("slow")
  @Test
  void a_thread_that_spins_is_named_with_its_line() throws Exception {
    LoadedProgram program = Snippets.inThread(directory, "while (values.isEmpty()) {}", "");

    assertThat(Simulation.run(ONE_NODE, program).reason().orElseThrow().message())
        .contains("running at Mine.java:8", "neither ends, sleeps nor waits");
  }

  @Test
  void a_class_that_is_passed_directly_never_runs_on_real_threads() {
    Outcome outcome = Simulation.run(ONE_NODE, StartsThread::new);

    assertThat(outcome.verdict()).isEqualTo(Verdict.UNKNOWN);
    assertThat(outcome.reason().orElseThrow().message())
        .contains("starts a thread or waits at NodeThreadsTest.java:");
    assertThat(StartsThread.hasStarted).isFalse();
  }

  private static final class StartsThread implements NodeProgram {
    static volatile boolean hasStarted;

    @Override
    public String name() {
      return "starts-thread";
    }

    @Override
    public void start(Node node, List<String> args) {
      hasStarted = true;
      node.runLater(Duration.ZERO, NodeThreadsTest::startThread);
    }
  }

  private static void startThread() {
    Thread.startVirtualThread(() -> {});
  }

  private Scenario scenario(String fields) throws Exception {
    String json = "{\"node-count\": 1, \"time-limit\": \"2 s\", \"seed\": 0, " + fields + "}";
    return ScenarioFile.read(Files.writeString(directory.resolve("run.json"), json)).scenario();
  }
}
