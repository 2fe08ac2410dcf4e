package glomers.workbench.learn;

import static org.assertj.core.api.Assertions.assertThat;

import glomers.workbench.concurrent.NeedsThreads;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.ThreadFindings;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.threads.races.Sharing;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

/** The steps of 3c for programs that retry on threads of their own. The retry is on line 9. */
@NeedsThreads
class ThreadedDesignsTest {
  private static final Ladder LADDER = Ladder.to(Challenge.C3C);
  private static final String PROGRAM =
      """
      import module java.base; import glomers.common.node.*; import glomers.common.protocol.Body.*;
      import static java.util.concurrent.TimeUnit.*;
      public class Mine implements NodeProgram {
        final Set<Long> values = ConcurrentHashMap.newKeySet();
        final Set<String> plain = new HashSet<>();
        final Map<String, ScheduledExecutorService> pools = new ConcurrentHashMap<>();
        Node node;
        void retry(String peer, long value, AtomicBoolean acked) throws Exception {
          %s
        }
        CompletableFuture<?> send(String peer, long value, AtomicBoolean acked) {
          return node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofSeconds(3)).thenRun(() -> acked.set(true)).toCompletableFuture();
        }
        interface Code { void run() throws Exception; }
        static Runnable safe(Code code) { return () -> { try { code.run(); } catch (RuntimeException e) { throw e; } catch (Exception e) { throw new IllegalStateException(e); } }; }
        @Override public String name() { return "mine"; }
        synchronized void add(Request<Broadcast> request) throws Exception {
          long value = request.body().message();
          boolean isNew = values.add(value);
          node.reply(request, new BroadcastOk());
          if (isNew && !node.peers().contains(request.src())) for (String peer : node.peers()) retry(peer, value, new AtomicBoolean());
        }
        public void start(Node node, List<String> args) {
          this.node = node;
          node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
          node.on(Read.class, r -> node.reply(r, new ReadOk(List.copyOf(values))));
          node.on(Broadcast.class, this::add);
        }
      }
      """;

  @TempDir private Path directory;

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "THREAD(while (!acked.get()) { SEND; Thread.sleep(500); })",
        "THREAD(while (!acked.get()) try { SEND.get(500, MILLISECONDS); } catch (TimeoutException e) {})",
        "THREAD(while (!acked.get()) { var l = new CountDownLatch(1); SEND.thenRun(l::countDown); l.await(1, SECONDS); })",
        "THREAD(synchronized (acked) { while (!acked.get()) { SEND.thenRun(() -> { synchronized (acked) { acked.notify(); } }); acked.wait(500); } })",
        "THREAD(while (!acked.get()) { synchronized (plain) { Thread.sleep(1); } SEND; Thread.sleep(500); })",
        "if (!acked.get()) { SEND; POOL.schedule(safe(() -> retry(peer, value, acked)), 500, MILLISECONDS); }",
        "SEND.orTimeout(2, SECONDS).exceptionallyAsync(_ -> { safe(() -> retry(peer, value, acked)).run(); return null; });",
        "new Timer().schedule(new TimerTask() { public void run() { if (acked.get()) cancel(); else SEND; } }, 0, 500);"
      })
  void a_correct_design_passes_and_hears_once_that_the_search_is_left_out(String retry)
      throws Exception {
    List<StepReport> reports = climb(retry);

    assertThat(reports).hasSameSizeAs(LADDER.steps()).allMatch(StepReport::passed);
    assertThat(reports.stream().flatMap(it -> it.remarks().stream()))
        .singleElement()
        .satisfies(it -> assertThat(it.message()).contains("interleavings is left out"));
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          THREAD(long end = System.currentTimeMillis() + 2000; while (!acked.get() && System.currentTimeMillis() < end) { SEND; Thread.sleep(500); }) | false: System.currentTimeMillis() < end
          THREAD(var left = new ArrayList<>(List.of(value)); while (!left.isEmpty()) { try { SEND.join(); } catch (CompletionException e) {} left.clear(); }) | a local ArrayList: [100] -> []
          THREAD(while (!acked.get()) SEND.join();) | thread threw CompletionException at Mine.java:9
          THREAD(SEND.join();) | the thread of line 9 dies
          Executors.newCachedThreadPool().submit(() -> SEND.join()); | throws CompletionException, which no catch block handles
          SEND; POOL.scheduleAtFixedRate(() -> List.of().getFirst(), 0, 1, SECONDS); | task threw NoSuchElementException at Mine.java:9
          THREAD(synchronized (this) { while (!acked.get()) { SEND; Thread.sleep(500); } }) | waits for a lock at Mine.java:18, in add. The thread that holds the lock sleeps at Mine.java:9
          THREAD(while (!acked.get()) { plain.add(peer + value); SEND; Thread.sleep(500); }) | and no lock prevents this
          while (!acked.get()) { SEND; Thread.sleep(100); } | sleeps at Mine.java:9, in retry. To wait without holding up the node, start a thread
          SEND.get(1, SECONDS); | blocking call at Mine.java:9
          """)
  void a_mistake_fails_a_step_that_shows_it(String retry, String words) throws Exception {
    assertThat(explanation(climb(retry).getLast())).contains(words);
  }

  @Test
  void a_trace_names_a_thread_by_its_line_and_marks_where_it_gives_up() throws Exception {
    StepReport last =
        climb("THREAD(for (int i = 0; i < 3 && !acked.get(); i++) { SEND; Thread.sleep(500); })")
            .getLast();

    assertThat(explanation(last))
        .containsSubsequence(
            "starts a thread",
            "the thread of line 9 sleeps",
            "a sleep ends",
            "the thread of line 9 wakes",
            "> 9 false: i < 3");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          POOL.submit(new Runnable() { public void run() { run(); } }); | throws StackOverflowError, which no catch block handles
          POOL.submit(() -> { throw new AssertionError(); });           | throws AssertionError, which no catch block handles
          """)
  void a_trace_shows_an_error_that_a_future_swallows(String code, String words) throws Exception {
    assertThat(explanation(climb(code).getLast())).contains("9 " + words);
  }

  @Test
  void a_deep_recursion_that_ends_is_no_overflow() throws Exception {
    String deep =
        "POOL.submit(new Runnable() { int left = 1500; public void run() { if (left-- > 0) run(); } });";

    assertThat(explanation(climb(deep).getLast()))
        .contains("Inside the program")
        .doesNotContain("StackOverflow");
  }

  @Test
  void a_step_that_can_not_be_simulated_is_undecided() throws Exception {
    StepReport last = climb("THREAD(SEND; while (values != null) Thread.yield();)").getLast();

    assertThat(last.result()).isInstanceOf(StepResult.Undecided.class);
    assertThat(explanation(last)).contains("Mine.java:9", "--real");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CompletableFuture.completedFuture(1).join();                 | true
          node.log(System.nanoTime() + UUID.randomUUID().toString());  | true
          new ReentrantLock().tryLock(1, SECONDS);                     | true
          new Thread();                                                | false
          """)
  void only_threads_and_sleeps_cost_the_search_for_interleavings(String code, boolean isFound)
      throws Exception {
    String lostUpdate =
        PROGRAM
            .formatted(code)
            .replace(
                "final Set<Long> values = ConcurrentHashMap.newKeySet()",
                "volatile Set<Long> values = Set.of()")
            .replace("synchronized void add", "void add")
            .replace(
                "values.add(value);",
                "true; var all = new TreeSet<>(values); all.add(value); values = all; retry(\"\", value, null);");
    ThreadFindings threads = findings(lostUpdate);

    assertThat(threads.interleaving(Sharing.CLIENTS).isPresent()).isEqualTo(isFound);
    assertThat(threads.omission().isEmpty()).isEqualTo(isFound);
  }

  @Test
  void the_search_does_not_blame_a_handler_that_waits_for_a_timer() throws Exception {
    String waits =
        "var f = new CompletableFuture<>(); node.runLater(Duration.ofMillis(5), () -> f.complete(1)); f.join();";
    ThreadFindings threads = findings(PROGRAM.formatted(waits));

    assertThat(Sharing.values()).allMatch(sharing -> threads.interleaving(sharing).isEmpty());
    assertThat(threads.remark())
        .hasValueSatisfying(it -> assertThat(it).contains("wait for a timer"));
  }

  private ThreadFindings findings(String source) throws Exception {
    return Subjects.compiled(directory, source).threads().orElseThrow();
  }

  private List<StepReport> climb(String retry) throws Exception {
    String code =
        retry
            .replaceFirst("THREAD\\((.*)\\)$", "Thread.startVirtualThread(safe(() -> { $1 }));")
            .replace(
                "POOL", "pools.computeIfAbsent(peer, _ -> Executors.newScheduledThreadPool(1))")
            .replace("SEND", "send(peer, value, acked)");
    return new Climb(LADDER, new CounterexampleFiles(directory))
        .run(Subjects.compiled(directory, PROGRAM.formatted(code)), Climb.Listener.NONE);
  }

  private static String explanation(StepReport report) {
    List<String> lines = new LadderText(LADDER, Ansi.OFF, 0).explanation(report);
    return String.join(" ", lines).replaceAll("\\s+", " ");
  }
}
