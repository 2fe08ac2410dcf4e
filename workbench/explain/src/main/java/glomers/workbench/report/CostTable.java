package glomers.workbench.report;

import glomers.common.node.NodeProgram;
import glomers.workbench.finding.Finding;
import glomers.workbench.loop.HeapWatch;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.Sweep;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Measures and tabulates what programs cost in a challenge, for {@code compare} and {@code learn}.
 */
public record CostTable(String title, List<ProgramSweep> programs) {
  /** Many seeds, because one seed's faults may hide how designs differ. */
  public static final SeedRange SEEDS = SeedRange.count(30);

  /** What the table keeps of a run. */
  public record Run(SeedResult result, RunFigures figures) {
    public static Run of(SystemUnderTest program, Outcome outcome) {
      String command = RepeatCommand.of("simulate", program, outcome.scenario());
      return new Run(SeedResult.of(outcome, command), RunFigures.of(outcome));
    }
  }

  /** Simulates a program with each seed, until a run is aborted or fills the heap. */
  public static ProgramSweep measure(
      SystemUnderTest program,
      Supplier<NodeProgram> nodes,
      Scenario scenario,
      SeedRange seeds,
      BooleanSupplier isStopped)
      throws InterruptedException {
    ProgramSweep sweep = new ProgramSweep(program.label());
    try {
      Sweep.runWhile(
          seeds,
          seed -> Run.of(program, Simulation.run(scenario.withSeed(seed), nodes, program.args())),
          run -> {
            sweep.add(run.result, run.figures);
            if (!run.figures.completed()) {
              sweep.cutShort("the run with seed " + run.result.seed() + " was aborted");
            }
            return run.figures.completed() && !isStopped.getAsBoolean();
          });
    } catch (IllegalStateException | OutOfMemoryError e) {
      if (!HeapWatch.isCauseOf(e)) {
        throw e;
      }
      sweep.cutShort(
          "the workbench ran out of memory before seed "
              + sweep.runs().size()
              + " ended. "
              + HeapWatch.advice());
    }
    return sweep;
  }

  /** Returns the figures of a program that ran only once. */
  public static ProgramSweep measured(SystemUnderTest program, Outcome outcome) {
    ProgramSweep sweep = new ProgramSweep(program.label());
    Run run = Run.of(program, outcome);
    sweep.add(run.result, run.figures);
    if (!outcome.completed()) {
      sweep.cutShort(outcome.reason().map(Finding::message).orElse("the run was aborted"));
    }
    return sweep;
  }

  /** Returns the table of programs that were {@linkplain #measure measured} in a challenge. */
  public static CostTable of(
      String challenge, Scenario scenario, SeedRange seeds, List<ProgramSweep> programs) {
    return seeds.size() == 1
        ? ofOneSeed(challenge, scenario, programs)
        : new CostTable(
            title(challenge, scenario) + ", median over " + seeds.size() + " seeds", programs);
  }

  /** Returns the table of programs that ran only with the scenario's own seed. */
  public static CostTable ofOneSeed(
      String challenge, Scenario scenario, List<ProgramSweep> programs) {
    return new CostTable(title(challenge, scenario) + ", with seed " + scenario.seed(), programs);
  }

  private static String title(String challenge, Scenario scenario) {
    long millis = TimeUnit.NANOSECONDS.toMillis(scenario.latency().meanNanos());
    String latency = millis == 0 ? "" : ", " + millis + " ms latency";
    return "Costs in challenge %s (%s%s)"
        .formatted(challenge, ScenarioText.difficulty(scenario), latency);
  }

  /** Returns the heading, and a row for each program, which begins with its label. */
  public List<List<String>> rows() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        List.of("program", "valid runs", "messages per value", "median delay", "longest delay"));
    for (ProgramSweep runs : programs) {
      rows.add(
          List.of(
              runs.name(),
              runs.valid(),
              RunFigures.text(runs.median(RunFigures::messagesPerValue), 1),
              RunFigures.millis(runs.median(RunFigures::medianDelay)),
              RunFigures.millis(runs.median(RunFigures::longestDelay))));
    }
    return rows;
  }

  /** Returns the lines below the table: its legend, and why any figures are absent. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>(List.of(RunFigures.DELAY));
    for (ProgramSweep runs : programs) {
      runs.whyCutShort().ifPresent(why -> notes.add("no figures for " + runs.name() + ": " + why));
    }
    return notes;
  }
}
