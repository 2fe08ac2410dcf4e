package glomers.workbench.learn;

import static glomers.workbench.learn.Climbs.failure;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import glomers.workbench.correct.LibraryNode;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.Operation;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Scenarios;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.lines.LineCluster;
import glomers.workbench.lines.LineProgram;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.TestRun;
import glomers.workbench.run.TestRuns;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The runs of a climb of processes, here in virtual time. */
class SideBySideTest {
  private static final Map<String, Object> REFUSAL =
      Map.of("type", "error", "code", 10, "text", "no read here");
  private static final Ladder LADDER = Ladder.to(Challenge.C3B);

  @TempDir private Path directory;

  /**
   * A program in virtual time.
   *
   * @param node a new one for a run
   * @param started receives each run that begins
   * @param before called before a run
   */
  private record Scripted(
      Function<RealRun, LineProgram> node, ConcurrentLinkedQueue<RealRun> started, Before before)
      implements Subject {
    interface Before {
      void run(RealRun run) throws InterruptedException;
    }

    @Override
    public SystemUnderTest program() {
      return SystemUnderTest.executable("node", Path.of("node"), List.of());
    }

    @Override
    public EventLoop loop() {
      return EventLoop.virtual();
    }

    @Override
    public Outcome run(Scenario scenario, Journal journal, EventLoop loop)
        throws InterruptedException {
      return run(RealRun.of(scenario), journal, loop, Path.of(""));
    }

    private Outcome simulate(RealRun run, Journal journal, EventLoop loop)
        throws InterruptedException {
      Scenario scenario = run.scenario();
      LineCluster cluster = new LineCluster(loop, scenario.nodeIds(), () -> node.apply(run));
      TestRun test = TestRuns.of(scenario, loop, cluster, journal);
      test.endWhenFailed();
      return test.run();
    }

    @Override
    public Outcome run(RealRun run, Journal journal, EventLoop loop, Path logs)
        throws InterruptedException {
      started.add(run);
      before.run(run);
      return simulate(run, journal, loop);
    }
  }

  private static Scripted scripted(Map<String, Map<String, Object>> replies, Scripted.Before then) {
    return new Scripted(run -> ScriptedNode.with(replies), new ConcurrentLinkedQueue<>(), then);
  }

  private List<StepReport> climb(Climb climb, Subject subject) throws Exception {
    return climb.run(subject, Climb.Listener.NONE);
  }

  @Test
  void the_first_step_that_fails_counts_though_a_later_one_fails_sooner() throws Exception {
    RealRun early = LADDER.steps().get(2).check().real().get(0);
    CountDownLatch laterFailed = new CountDownLatch(1);
    Scripted subject =
        scripted(
            Map.of("read", REFUSAL, "broadcast", REFUSAL),
            run -> {
              if (run.equals(early)) {
                assertThat(laterFailed.await(20, TimeUnit.SECONDS)).isTrue();
              } else if (run.until().isEmpty()) {
                laterFailed.countDown();
              }
            });
    List<StepReport> reports =
        climb(new Climb(LADDER, new CounterexampleFiles(directory)), subject);
    StepReport last = reports.get(reports.size() - 1);
    assertThat(last.step().id()).isEqualTo("stores");
    assertThat(failure(last).got().text())
        .isEqualTo("n0 answered a read with the error \"not-supported\": no read here");
    assertThat(directory.resolve("runs")).doesNotExist();
    assertThat(directory.resolve("counterexample.json")).exists();
  }

  @Test
  void the_run_that_failed_before_begins_before_the_program_has_answered() throws Exception {
    RealRun failed = LADDER.steps().get(7).check().real().get(0);
    CountDownLatch began = new CountDownLatch(1);
    AtomicBoolean inTime = new AtomicBoolean(true);
    Scripted subject =
        scripted(
            Map.of("read", REFUSAL, "broadcast", REFUSAL),
            run -> {
              if (run.equals(failed)) {
                began.countDown();
              } else if (!began.await(10, TimeUnit.SECONDS)) { // a failure would cancel that run
                inTime.set(false);
              }
            });
    try (SideBySide runs = new SideBySide(LADDER, subject, directory, Optional.of(failed))) {
      runs.fails(failed); // empty if the run of an earlier step has failed by now
    }
    assertThat(began.getCount()).isZero();
    assertThat(inTime).isTrue();
  }

  @Test
  void a_climb_after_a_failure_says_first_whether_it_fails_again() throws Exception {
    Climb climb = new Climb(LADDER, new CounterexampleFiles(directory));
    climb(climb, scripted(Map.of("read", REFUSAL, "broadcast", REFUSAL), run -> {}));
    List<String> events = new ArrayList<>();
    climb.run(
        scripted(Map.of("read", REFUSAL, "broadcast", REFUSAL), run -> {}),
        new Climb.Listener() {
          @Override
          public void repeated(boolean fails) {
            events.add("fails again: " + fails);
          }

          @Override
          public void begins(Step step) {
            events.add(step.id());
          }

          @Override
          public void ended(StepReport report) {}
        });
    assertThat(events).startsWith("fails again: true", "init");
  }

  @ParameterizedTest
  @CsvSource({"true, Undecided", "false, Failed"})
  void a_run_that_is_late_again_is_undecided_only_if_other_programs_are_busy(
      boolean isBusy, String result) throws Exception {
    Scripted subject =
        new Scripted(run -> SideBySideTest::answerLate, new ConcurrentLinkedQueue<>(), run -> {});
    assertThat(stores(subject, isBusy).getClass().getSimpleName()).isEqualTo(result);
  }

  @Test
  void a_busy_machine_explains_neither_a_refusal_nor_a_loss_without_a_delay() throws Exception {
    Map<String, Object> none = Map.of("type", "read_ok", "messages", List.of());
    for (Map<String, Object> read : List.of(REFUSAL, none)) {
      Scripted subject =
          scripted(Map.of("read", read, "broadcast", Map.of("type", "broadcast_ok")), run -> {});
      assertThat(stores(subject, true)).isInstanceOf(StepResult.Failed.class);
    }
  }

  @Test
  void an_interruption_while_a_run_is_repeated_alone_is_no_internal_error() {
    Thread climbing = Thread.currentThread();
    Scripted subject =
        new Scripted(
            run -> SideBySideTest::answerLate,
            new ConcurrentLinkedQueue<>(),
            run -> {
              if (Thread.currentThread().equals(climbing)) {
                throw new InterruptedException();
              }
            });
    assertThatThrownBy(() -> stores(subject, false)).isInstanceOf(InterruptedException.class);
  }

  /** The result of the first step that broadcasts and reads. */
  private StepResult stores(Subject subject, boolean isBusy) throws Exception {
    Ladder ladder = Climbs.only(Ladder.to(Challenge.C3A), "stores");
    return Climbs.lastIfBusy(isBusy, ladder, subject, directory).result();
  }

  @Test
  void the_first_wrong_answer_ends_a_run() throws Exception {
    Path own = Files.createDirectories(directory.resolve("run"));
    Map<String, Object> wrong = Map.of("type", "read_ok", "values", List.of());
    RealRun run = RealRun.of(Scenarios.conversation());
    Outcome outcome =
        run.start(scripted(Map.of("read", wrong), then -> {}), own, Journal.NONE).ran().outcome();
    assertThat(outcome.history())
        .extracting(Operation::type)
        .containsExactly(Operation.Type.INVOKE, Operation.Type.INFO);
    assertThat(outcome.findings())
        .extracting(Finding::what)
        .containsExactly(FindingKind.READ_WITHOUT_MESSAGES);
  }

  /** A node that answers late, and shows no value. */
  private static void answerLate(String line, LineProgram.Environment environment) {
    ScriptedNode.with(
            Map.of(
                "read", Map.of("type", "read_ok", "messages", List.of()),
                "broadcast", Map.of("type", "broadcast_ok")))
        .receive(
            line,
            new LineProgram.Environment() {
              @Override
              public void write(String text) {
                environment.later(400, () -> environment.write(text));
              }

              @Override
              public void later(long millis, Runnable task) {
                environment.later(millis, task);
              }
            });
  }

  @Test
  void a_failure_on_a_busy_machine_is_tried_again_alone_and_the_climb_goes_on() throws Exception {
    Ladder ladder = Ladder.to(Challenge.C3A);
    RealRun stores = ladder.steps().get(2).check().real().get(0);
    AtomicInteger tries = new AtomicInteger();
    Scripted subject =
        new Scripted(
            run ->
                run.equals(stores) && tries.getAndIncrement() == 0
                    ? SideBySideTest::answerLate
                    : new LibraryNode(LibraryNode.Library.GO),
            new ConcurrentLinkedQueue<>(),
            run -> {});
    assertThat(Climbs.lastIfBusy(true, ladder, subject, directory).passed()).isTrue();
    assertThat(tries).hasValue(2);
  }

  @Test
  @Timeout(60)
  void only_the_first_three_steps_start_while_another_run_has_the_turn() throws Exception {
    Ladder ladder = Ladder.to(Challenge.C3A);
    List<Step> first = ladder.steps().subList(0, 3);
    RealRun failed = ladder.steps().get(4).check().real().get(0);
    Scripted subject =
        new Scripted(
            run -> new LibraryNode(LibraryNode.Library.GO),
            new ConcurrentLinkedQueue<>(),
            run -> {});
    CounterexampleFiles files = new CounterexampleFiles(directory);
    StartGate gate = new StartGate(1);
    StartGate.Turn other = gate.await(List.of("n0"));
    try (SideBySide runs =
        new SideBySide(ladder, subject, files.ofRuns(), Optional.of(failed), () -> false, gate)) {
      for (Step step : first) {
        assertThat(runs.report(step, files).passed()).isTrue();
      }
      assertThat(subject.started())
          .hasSize(first.stream().mapToInt(step -> step.check().real().size()).sum());
      other.close();
      assertThat(runs.fails(failed)).contains(false);
    }
  }

  @Test
  @Timeout(60)
  void a_run_that_is_cancelled_before_its_nodes_answer_gives_up_its_turn() throws Exception {
    RealRun late = LADDER.steps().get(7).check().real().get(0);
    CountDownLatch began = new CountDownLatch(1);
    Scripted subject =
        scripted(
            Map.of(),
            run -> {
              if (run.equals(late)) {
                began.countDown();
              }
              new CountDownLatch(1).await();
            });
    StartGate gate = new StartGate(1);
    SideBySide runs =
        new SideBySide(LADDER, subject, directory, Optional.of(late), () -> false, gate);
    try (runs) {
      began.await();
    }
    gate.await(List.of("n0")).close();
  }

  @Test
  void one_run_of_each_ladder_waits_ten_seconds_before_the_last_reads() {
    for (Challenge top :
        List.of(Challenge.C3A, Challenge.C3B, Challenge.C3C, Challenge.C3E, Challenge.CRASH)) {
      assertThat(Ladder.to(top).steps())
          .flatExtracting(step -> step.check().real())
          .filteredOn(run -> run.has(RealRun.Trait.SILENT))
          .as(top.id())
          .hasSize(1);
    }
  }
}
