package glomers.workbench.simulate;

import glomers.common.io.LogLevel;
import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.CopiedLog;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.NodeLogFiles;
import glomers.workbench.console.Output;
import glomers.workbench.console.PictureRequest;
import glomers.workbench.console.ProgressLine;
import glomers.workbench.console.ScenarioArguments;
import glomers.workbench.console.StopSignal;
import glomers.workbench.console.StoredRun;
import glomers.workbench.console.UserException;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.HistoryWriter;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.page.RunPage;
import glomers.workbench.page.RunPage.Link;
import glomers.workbench.page.TraceData;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Pictures;
import glomers.workbench.report.Results;
import glomers.workbench.report.SmallestFailure;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.shrink.Budget;
import glomers.workbench.shrink.Failure;
import glomers.workbench.shrink.Shrinker;
import glomers.workbench.text.Lines;
import glomers.workbench.trace.Trace;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Simulates a program with one seed, stores the run, and shrinks it on request.
 *
 * @param node makes the program of each node
 * @param stop ends the run early
 */
public record SingleRun(
    SystemUnderTest system, Supplier<NodeProgram> node, Output output, StopSignal stop) {
  /**
   * What the user wants to see of a run. Immutable.
   *
   * @param showsLog whether the nodes' logs are copied to STDERR
   */
  public record Options(PictureRequest picture, boolean showsLog, boolean brief, boolean shrinks) {
    static final Options DEFAULT = new Options(PictureRequest.DEFAULT, false, false, false);
  }

  /** Runs a scenario, prints the results, and returns the exit status. */
  public int run(Scenario scenario, ScenarioArguments arguments, Options options)
      throws UserException {
    try {
      String command = arguments.command("simulate", system, scenario);
      Store directory = createDirectory();
      output.say(Lines.wrapped(StoredRun.title(system, scenario)));
      StoredRun ran = simulate(scenario, command, directory, options);
      Outcome outcome = ran.recording().outcome();

      if (options.shrinks) { // advice comes with the smallest case, whose trace may refute it
        ran.recording().reword(Finding::withoutAdvice);
      }
      ran.print(output, options.brief, "", options.shrinks ? "" : next(outcome, arguments));
      if (options.shrinks && !outcome.stopped()) {
        shrink(ran);
      }
      output.open(ran.page());
      return VerdictText.exitStatus(outcome.verdict().and(outcome.targetsVerdict()));
    } catch (IOException | UncheckedIOException e) {
      throw new UserException(e);
    }
  }

  /** Returns the lines with the command that shows more of a run. */
  private String next(Outcome outcome, ScenarioArguments arguments) {
    List<String> words = arguments.withSeed(outcome.scenario().seed()).words();
    boolean canShrink =
        Failure.of(outcome).isFailure()
            && !outcome.isHandlerTimeout()
            && !outcome.has(FindingKind.OUT_OF_MEMORY);
    words.add(canShrink ? "--shrink" : "--open");
    String purpose =
        canShrink ? "see the smallest case that fails the same way" : "see the run in your browser";
    return VerdictText.next(purpose, RepeatCommand.of("simulate", system, words));
  }

  Store createDirectory() throws IOException {
    return Store.create(output.store().path(), "simulated-" + system.name());
  }

  /** Simulates the program, and writes all records to {@code store}. */
  StoredRun simulate(Scenario scenario, String command, Store store, Options options)
      throws IOException {
    EventLoop loop = EventLoop.virtual();
    StopSignal.Running running = stop.running(loop::stop);
    Recording recording;
    CopiedLog copy;
    try (HistoryWriter history = new HistoryWriter(store.history());
        NodeLogFiles files = new NodeLogFiles(store.nodeLogs(), LogLevel.isDebug());
        ProgressLine line = new ProgressLine(system.title())) {
      line.follow(() -> "simulating second " + loop.now() / Scenario.seconds(1));
      copy = new CopiedLog(files);
      NodeLog log = options.showsLog ? copy : files;
      recording =
          Recording.of(
              store.messages(),
              journal -> {
                Outcome outcome =
                    Simulation.run(scenario, node, system.args(), history, journal, log, loop);
                return !outcome.completed() && stop.isRequested()
                    ? outcome.asStopped(StopSignal.finding(loop.now(), "virtual time"))
                    : outcome;
              });
    } finally {
      running.over();
    }
    copy.print(System.err);
    stop.keeps(store);
    try (ProgressLine line = new ProgressLine(system.title())) {
      line.follow(() -> "looking for late values");
      recording.findLateValues(system);
    }
    return StoredRun.write(system, recording, Map.of(), command, store, output, options.picture);
  }

  /** Shrinks a failure: prints how the smallest scenario fails, and stores it. */
  private void shrink(StoredRun ran) throws IOException {
    Outcome outcome = ran.recording().outcome();
    Store directory = ran.store();
    if (!Failure.of(outcome).isFailure()) {
      output.say("Nothing to shrink: the test did not fail.");
      return;
    }
    if (outcome.isHandlerTimeout()) {
      output.say("Can't shrink this failure: a handler hangs, so shrinking would take too long.");
      return;
    }
    Budget.Runner run =
        (smaller, journal, loop) ->
            Simulation.run(smaller, node, system.args(), call -> {}, journal, NodeLog.NONE, loop);
    Optional<SmallestFailure> shrunk;
    try (ProgressLine line = new ProgressLine("shrinking")) {
      Shrinker.Progress progress =
          (runs, failing) -> line.show(runs, Budget.MOST_RUNS, "runs", sizes(failing));
      shrunk =
          SmallestFailure.of(
              system, outcome, Budget.ample(run), progress, directory.shrunkMessages());
    }
    if (shrunk.isEmpty()) {
      output.say("Can't shrink this failure: it did not recur with the same requests and faults.");
      return;
    }
    Scenario smallest = shrunk.get().scenario();
    new ScenarioFile(Optional.of(system.name()), system.args(), smallest).write(directory.shrunk());
    Recording small = shrunk.get().run();
    String title = StoredRun.title(system, smallest);
    String command = RepeatCommand.of("simulate", system, directory.shrunk());
    Pictures.write(small, Optional.empty(), title, directory.shrunkPicture());
    shrunk.get().narrative().forEach(line -> output.say(line.wrapped()));
    Optional<Trace> trace = shrunk.get().trace();
    trace.ifPresent(inside -> inside.lines(Lines.width()).forEach(output::say));
    if (output.wantsPage()) {
      Map<String, Object> results = Results.of(small.outcome(), small.explanations(), command);
      Path page = directory.shrunkReport();
      List<Link> links = List.of(new Link(name(directory.report()), "The original failing run"));
      Map<String, Object> data = RunPage.data(title, small, results, links);
      trace.ifPresent(inside -> data.put("trace", TraceData.of(inside)));
      RunPage.write(page, data);
      ran.writePage(new Link(name(page), "A simplified scenario that fails the same way"));
      output.say("report: " + directory.shrunkReport());
    }
    output.say("to run it: " + command);
  }

  private static String name(Path page) {
    return page.getFileName().toString();
  }

  private static String sizes(Scenario scenario) {
    return "%s nodes, %s operations, %s faults"
        .formatted(
            scenario.nodeCount(),
            scenario.schedule().invocations().size(),
            scenario.schedule().scheduledFaults().size());
  }
}
