package glomers.workbench.cli;

import glomers.common.io.LogLevel;
import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.CopiedLog;
import glomers.workbench.cluster.NodeLogFiles;
import glomers.workbench.explain.Explanation;
import glomers.workbench.explain.Recording;
import glomers.workbench.history.HistoryWriter;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.page.RunPage;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Results;
import glomers.workbench.report.ScenarioText;
import glomers.workbench.report.Store;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A finished test whose records are in the store. Immutable.
 *
 * @param explanations the explanations of lost and stale values
 * @param results the results map
 * @param page the page that shows it, if there is one
 */
record StoredRun(
    SystemUnderTest system,
    Recording recording,
    List<Explanation> explanations,
    Map<String, Object> results,
    Store store,
    Optional<Path> page) {

  /** Creates a directory for a simulation. */
  static Store directory(SystemUnderTest system, StoreFlags flags) throws IOException {
    return Store.create(flags.store(), "simulated-" + system.name());
  }

  /**
   * Simulates a program, and writes all records.
   *
   * @param store a directory of {@link #directory(SystemUnderTest, StoreFlags)}
   * @param command the command that repeats the run
   * @param showsLog whether the nodes' logs are copied to STDERR
   * @param stop ends it early
   */
  static StoredRun simulate(
      SystemUnderTest system,
      Supplier<NodeProgram> node,
      Scenario scenario,
      String command,
      Store store,
      StoreFlags flags,
      PictureFlags picture,
      boolean showsLog,
      StopSignal stop)
      throws IOException {
    LoadedProgram.stopPooling(node); // one run gains little from it
    EventLoop loop = EventLoop.virtual();
    StopSignal.Running running = stop.running(loop::stop);
    Recording recording;
    try (HistoryWriter history = new HistoryWriter(store.history());
        NodeLogFiles logs = new NodeLogFiles(store.nodeLogs(), LogLevel.isDebug())) {
      CopiedLog copy = new CopiedLog(logs);
      recording =
          Recording.of(
              store.messages(),
              journal -> {
                Outcome outcome =
                    Simulation.run(
                        scenario,
                        node,
                        system.args(),
                        history,
                        journal,
                        showsLog ? copy : logs,
                        loop);
                copy.print(System.err);
                return !outcome.completed() && stop.isRequested()
                    ? outcome.asStopped(StopSignal.finding(loop.now(), "virtual time"))
                    : outcome;
              });
    } finally {
      running.over();
    }
    recording.findLateValues(system);
    return write(system, recording, Map.of(), command, store, flags, picture);
  }

  /**
   * Explains a run, and writes the results, the picture and the page next to the history and the
   * messages, which are in the store already.
   *
   * @param measured further results
   */
  static StoredRun write(
      SystemUnderTest system,
      Recording recording,
      Map<String, Object> measured,
      String command,
      Store store,
      StoreFlags flags,
      PictureFlags picture)
      throws IOException {
    Outcome outcome = recording.outcome();
    List<Explanation> explanations = recording.explanations();
    Map<String, Object> results = Results.of(outcome, explanations, command);
    results.putAll(measured);
    store.writeResults(results);
    picture.draw(recording, store, title(system, outcome.scenario()));
    Optional<Path> page = flags.wantsPage() ? Optional.of(store.report()) : Optional.empty();
    StoredRun stored = new StoredRun(system, recording, explanations, results, store, page);
    stored.writePage();
    if (!outcome.stopped()) {
      store.makeLatest();
    }
    return stored;
  }

  /** Writes its page, if it has one, with links to other pages. */
  void writePage(RunPage.Link... links) throws IOException {
    if (page.isPresent()) {
      String title = title(system, recording.outcome().scenario());
      RunPage.write(page.get(), RunPage.data(title, recording, results, List.of(links)));
    }
  }

  /** A test in a line. */
  static String title(SystemUnderTest system, Scenario scenario) {
    return settings(system, scenario) + ", seed " + scenario.seed();
  }

  /** The same without the seed. */
  static String settings(SystemUnderTest system, Scenario scenario) {
    return system.name() + ": " + ScenarioText.settings(scenario);
  }
}
