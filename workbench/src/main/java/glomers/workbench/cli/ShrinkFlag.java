package glomers.workbench.cli;

import glomers.workbench.explain.Recording;
import glomers.workbench.page.RunPage;
import glomers.workbench.page.RunPage.Link;
import glomers.workbench.page.TraceData;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Pictures;
import glomers.workbench.report.Results;
import glomers.workbench.report.SmallestFailure;
import glomers.workbench.report.Store;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.shrink.Budget;
import glomers.workbench.shrink.Failure;
import glomers.workbench.shrink.Shrinker;
import glomers.workbench.text.Lines;
import glomers.workbench.trace.Trace;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flag that searches for the smallest scenario that still fails. */
final class ShrinkFlag {
  @Option(
      names = "--shrink",
      description = "If the test fails, look for the smallest scenario that fails the same way.")
  private boolean shrink;

  boolean isGiven() {
    return shrink;
  }

  /** Refuses it together with another flag. */
  void refuse(ScenarioFlags flags, String other) {
    if (shrink) {
      throw flags.bad("--shrink is for one run, but " + other + " makes many: use --seed");
    }
  }

  /**
   * Shrinks a failure if the flag is given: prints how the smallest scenario fails, and stores it.
   *
   * @param run simulates the program in a scenario
   */
  void apply(StoredRun ran, SystemUnderTest system, Budget.Runner run, StoreFlags store)
      throws IOException {
    Outcome outcome = ran.recording().outcome();
    Store directory = ran.store();
    if (!shrink || outcome.stopped()) {
      return;
    }
    Failure failure = Failure.of(outcome);
    if (!failure.isFailure()) {
      store.say("Nothing to shrink: the test did not fail.");
      return;
    }
    if (outcome.isHandlerTimeout()) {
      store.say("Not shrunk: each try would wait for the handler that does not return.");
      return;
    }
    Optional<SmallestFailure> shrunk;
    try (ProgressLine line = ProgressLine.of("shrinking", " runs", Budget.MOST_RUNS)) {
      Shrinker.Progress progress = (runs, failing) -> line.show(runs, sizes(failing));
      shrunk =
          SmallestFailure.of(
              system, outcome, Budget.ample(run), progress, directory.shrunkMessages());
    }
    if (shrunk.isEmpty()) {
      store.say("Not shrunk: the same requests and faults did not fail again.");
      return;
    }
    Scenario smallest = shrunk.get().scenario();
    new ScenarioFile(Optional.of(system.name()), system.args(), smallest).write(directory.shrunk());
    Recording small = shrunk.get().run();
    String title = StoredRun.title(system, smallest);
    String command = RepeatCommand.of("simulate", system, directory.shrunk());
    Pictures.write(small, Optional.empty(), title, directory.shrunkPicture());
    shrunk.get().narrative().forEach(line -> store.say(line.wrapped()));
    Optional<Trace> trace = shrunk.get().trace();
    trace.ifPresent(inside -> inside.lines(Lines.width()).forEach(store::say));
    if (store.wantsPage()) {
      Map<String, Object> results = Results.of(small.outcome(), small.explanations(), command);
      Path page = directory.shrunkReport();
      List<Link> links = List.of(new Link(name(directory.report()), "The run that was shrunk"));
      Map<String, Object> data = RunPage.data(title, small, results, links);
      trace.ifPresent(inside -> data.put("trace", TraceData.of(inside)));
      RunPage.write(page, data);
      ran.writePage(new Link(name(page), "The smallest scenario found that fails the same way"));
      store.say("report: " + directory.shrunkReport());
    }
    store.say("to run it: " + command);
  }

  private static String name(Path page) {
    return page.getFileName().toString();
  }

  private static String sizes(Scenario scenario) {
    return "%d nodes, %d operations, %d faults"
        .formatted(
            scenario.nodeCount(),
            scenario.schedule().invocations().size(),
            scenario.schedule().scheduledFaults().size());
  }
}
