package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Row;
import glomers.workbench.report.SweepSummary;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * {@code glomers simulate --seeds}: runs one scenario with many seeds, and reports which fail.
 *
 * @param command makes the command that repeats one run
 */
record SeedSweep(
    Supplier<NodeProgram> node,
    SystemUnderTest system,
    Scenario scenario,
    SeedRange seeds,
    Function<Scenario, String> command,
    StoreFlags store) {

  /** Runs all seeds, prints the results, and returns the exit status. */
  int run(StopSignal stop) throws IOException {
    SweepSummary summary = new SweepSummary();
    SweepRunner runner = new SweepRunner(seeds, store, stop);
    boolean stopped =
        runner.run(
            system.name(),
            StoredRun.settings(system, scenario),
            this::simulate,
            result -> {
              summary.add(result);
              if (store.json()) {
                System.out.println(SweepSummary.json(result));
              }
              return List.of(result);
            });
    if (!store.json()) {
      System.out.print(summary.block());
    }
    if (!stopped) {
      showFirstFailure(summary, stop);
    }
    return runner.conclude(summary.verdict(), stopped);
  }

  /** Runs the first failing seed again, to store its records and the page that shows it. */
  private void showFirstFailure(SweepSummary summary, StopSignal stop) throws IOException {
    Optional<SeedResult> failure = summary.firstFailure();
    if (failure.isPresent() && store.wantsPage()) {
      Optional<Path> page =
          StoredRun.simulate(
                  system,
                  node,
                  scenario.withSeed(failure.get().seed()),
                  failure.get().command(),
                  StoredRun.directory(system, store),
                  store,
                  new PictureFlags(),
                  false,
                  stop)
              .page();
      page.ifPresent(
          file -> store.say(new Row("report", file + " shows seed " + failure.get().seed())));
      store.open(page);
    }
  }

  private SeedResult simulate(long seed) {
    Scenario seeded = scenario.withSeed(seed);
    return SeedResult.of(Simulation.run(seeded, node, system.args()), command.apply(seeded));
  }
}
