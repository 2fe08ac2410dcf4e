package glomers.workbench.simulate;

import glomers.common.node.NodeProgram;
import glomers.workbench.console.Output;
import glomers.workbench.console.ScenarioArguments;
import glomers.workbench.console.StopSignal;
import glomers.workbench.console.StoredRun;
import glomers.workbench.console.SweepRunner;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Row;
import glomers.workbench.report.Store;
import glomers.workbench.report.SweepSummary;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * {@code glomers simulate --seeds}: runs one scenario with many seeds, and reports which fail.
 *
 * @param arguments the arguments for the command that repeats one run
 */
public record SeedSweep(
    Supplier<NodeProgram> node,
    SystemUnderTest system,
    Scenario scenario,
    SeedRange seeds,
    ScenarioArguments arguments,
    Output output) {

  /** Runs all seeds, prints the results, and returns the exit status. */
  public int run(StopSignal stop) throws IOException {
    SweepSummary summary = new SweepSummary();
    SweepRunner runner = new SweepRunner(seeds, output, stop);
    boolean stopped =
        runner.run(
            system.title(),
            StoredRun.settings(system, scenario),
            this::simulate,
            result -> {
              summary.add(result);
              if (output.json()) {
                System.out.println(SweepSummary.json(result, Map.of()));
              }
              return List.of(result);
            });
    if (!output.json()) {
      System.out.print(summary.block());
    }
    if (!stopped) {
      showFirstFailure(summary, stop);
    }
    System.out.print(output.json() ? "" : summary.next());
    return runner.conclude(summary.verdict(), summary.targetsVerdict(), stopped);
  }

  /** Runs the first failing seed again, to store its records and the page that shows it. */
  private void showFirstFailure(SweepSummary summary, StopSignal stop) throws IOException {
    Optional<SeedResult> failure = summary.firstFailure();
    if (failure.isPresent() && output.wantsPage()) {
      SingleRun again = new SingleRun(system, node, output, stop);
      Scenario seeded = scenario.withSeed(failure.get().seed());
      Store store = again.createDirectory();
      Optional<Path> page =
          again.simulate(seeded, failure.get().command(), store, SingleRun.Options.DEFAULT).page();
      page.ifPresent(file -> output.say(new Row("report", file + " shows seed " + seeded.seed())));
      output.open(page);
    }
  }

  private SeedResult simulate(long seed) {
    Scenario seeded = scenario.withSeed(seed);
    String command = arguments.withSeed(seed).command("simulate", system, seeded);
    return SeedResult.of(Simulation.run(seeded, node, system.args()), command);
  }
}
