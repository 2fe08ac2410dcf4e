package glomers.workbench.console;

import glomers.workbench.cluster.process.ProcessCluster;
import glomers.workbench.diagnosis.DiagnosedCluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.HistoryWriter;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.NodeArchive;
import glomers.workbench.report.Row;
import glomers.workbench.report.Speed;
import glomers.workbench.report.Store;
import glomers.workbench.report.SweepSummary;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Progress;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.TestRun;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.Lines;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Tests a program as real processes, and stores the results.
 *
 * @param stop ends a test early
 */
public record ProcessTest(SystemUnderTest system, Output output, LiveLogs logs, StopSignal stop) {
  /**
   * If this environment variable is true, the wait before the final reads ends as soon as the nodes
   * are quiet and have every value. Our own tests set it, unless that wait is their subject.
   */
  public static final String SHORT_WAIT = "GLOMERS_SHORT_WAIT";

  /**
   * Usual time that a test takes beyond its time limit, in seconds: for start, recovery and end.
   */
  private static final int OVERHEAD_SECONDS = 11;

  /**
   * Runs {@code count} tests with one seed after another, prints them, and returns the exit status.
   */
  public int repeat(
      NamedProgram named, Scenario first, int count, ScenarioArguments arguments, boolean brief)
      throws UserException, InterruptedException {
    SweepSummary all = new SweepSummary();
    for (int i = 0; i < count && !stop.isRequested(); i++) {
      Scenario scenario = first.withSeed(first.seed() + i);
      String command = arguments.withSeed(scenario.seed()).command("test", system, scenario);
      Speed.Meter meter = new Speed.Meter();
      StoredRun stored = run(scenario, command, meter);
      Speed speed = meter.speed();
      String more = speed.isHigh() ? new Row("speed", speed.toString()) + "\n" : "";
      more += named.staleness().map(stale -> new Row("program", stale) + "\n").orElse("");
      stored.print(output, brief, more, VerdictText.next("repeat the test", command));
      output.open(stored.page());
      all.add(SeedResult.of(stored.recording().outcome(), command));
    }
    if (count > 1 && !output.json()) {
      System.out.print(all.block() + (stop.isRequested() ? "" : all.next()));
      Paint paint = Paint.stdout();
      System.out.println(
          stop.isRequested()
              ? paint.stopped()
              : paint.lastLine(all.verdict(), all.targetsVerdict()));
    }
    return VerdictText.exitStatus(all.verdict().and(all.targetsVerdict()));
  }

  /**
   * Runs a test.
   *
   * @param command repeats it
   * @param meter measures its speed
   */
  public StoredRun run(Scenario scenario, String command, Speed.Meter meter)
      throws UserException, InterruptedException {
    NodeArchive.prepare(system, scenario.nodeCount());
    EventLoop loop = EventLoop.realTime();
    StopSignal.Running running = stop.running(loop::stop);
    try {
      Store store = Store.create(output.store().path(), system.name());
      output.say(Lines.wrapped(StoredRun.title(system, scenario)));
      Recording recording =
          Recording.of(
              store.messages(), journal -> runNodes(scenario, loop, store, journal, meter));
      discardIfNotStarted(scenario, recording.outcome(), store);
      stop.keeps(store);
      Map<String, Object> measured = Map.of("speed", meter.speed().toMap());
      return StoredRun.write(
          system, recording, measured, command, store, output, PictureRequest.DEFAULT);
    } catch (IOException | UncheckedIOException e) {
      throw new UserException(e);
    } finally {
      running.over();
    }
  }

  private Outcome runNodes(
      Scenario scenario, EventLoop loop, Store store, Journal journal, Speed.Meter meter)
      throws IOException, InterruptedException {
    ProcessCluster cluster =
        new ProcessCluster(loop, NodeArchive.command(system), scenario.nodeIds(), store.nodeLogs());
    Runnable stopFollowing = logs.follow(store.nodeLogs(), scenario.nodeIds());
    try (HistoryWriter history = new HistoryWriter(store.history());
        ProgressLine line = new ProgressLine(system.title())) {
      loop.at(1, WarmUp::run); // after the start of the nodes' processes, while they initialize
      TestRun test =
          new TestRun(
              scenario,
              loop,
              new DiagnosedCluster(loop, cluster),
              Timeouts.MAELSTROM,
              history,
              logs.journal(journal));
      if (Boolean.parseBoolean(System.getenv(SHORT_WAIT))) {
        test.shortenRecovery();
      }
      if (Terminal.STDERR && !logs.any()) {
        follow(test, loop, line, seconds(scenario));
      }
      meter.measure(test);
      Outcome outcome = test.run();
      cluster.tellStderr(journal);
      if (!outcome.completed() && stop.isRequestedSoon()) {
        Progress then = test.progress();
        outcome = outcome.asStopped(StopSignal.finding(then.nanos(), then.phase().toString()));
      }
      return outcome;
    } finally {
      stopFollowing.run();
    }
  }

  /** How long a test usually takes. */
  public static long seconds(Scenario scenario) {
    return TimeUnit.NANOSECONDS.toSeconds(scenario.timeLimitNanos()) + OVERHEAD_SECONDS;
  }

  /** Updates the progress line for as long as the loop runs. */
  private static void follow(TestRun test, EventLoop loop, ProgressLine line, long seconds) {
    Progress now = test.progress();
    line.show(
        TimeUnit.NANOSECONDS.toSeconds(loop.now()),
        seconds,
        "s",
        "%s, %s operations, %s messages %s"
            .formatted(
                now.phase(), now.operations(), now.messages(), String.join(" ", now.faults())));
    loop.after(
        TimeUnit.MILLISECONDS.toNanos(ProgressLine.UPDATE_MILLIS),
        () -> follow(test, loop, line, seconds));
  }

  /**
   * A program that can't be started is a bad argument; a machine that can't start another process
   * is not.
   */
  private static void discardIfNotStarted(Scenario scenario, Outcome outcome, Store store)
      throws IOException, UserException {
    Optional<Finding> notStarted =
        outcome.findings().stream().filter(f -> f.is(FindingKind.NOT_STARTABLE)).findFirst();
    if (notStarted.isPresent()) {
      store.discard();
      String message = notStarted.get().message();
      boolean first = notStarted.get().node().equals(Optional.of(scenario.nodeIds().get(0)));
      throw first ? UserException.badArgument("--bin: " + message) : new UserException(message);
    }
  }
}
