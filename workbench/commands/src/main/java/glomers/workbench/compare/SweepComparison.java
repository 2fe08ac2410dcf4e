package glomers.workbench.compare;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonPage.Heading;
import glomers.workbench.compare.ComparisonRuns.Entry;
import glomers.workbench.console.Output;
import glomers.workbench.console.Programs;
import glomers.workbench.console.StopSignal;
import glomers.workbench.console.SweepRunner;
import glomers.workbench.console.UserException;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.RunFigures;
import glomers.workbench.report.Store;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * {@code glomers compare --seeds}: runs each program with the same seeds, in one scenario. Every
 * program runs before the next seed, so the seeds are the same even if the comparison stops early.
 * Single-use.
 */
final class SweepComparison {
  private final Lineup lineup;
  private final boolean isOneScenario;
  private final LongFunction<List<Entry>> entries;
  private final Output output;
  private final Map<ComparedProgram, Supplier<NodeProgram>> nodes = new LinkedHashMap<>();
  private final Map<ComparedProgram, ProgramSweep> sweeps = new LinkedHashMap<>();
  private final List<ProgramSweep> counted;
  private Optional<Measured> hung = Optional.empty(); // the run whose handler ended the sweep

  private record Measured(ComparedProgram program, SeedResult result, RunFigures figures) {}

  /**
   * Prepares the programs to be simulated.
   *
   * @param isOneScenario whether the user chose the scenario
   * @param entries returns each program's run for a seed
   */
  SweepComparison(
      Lineup lineup, boolean isOneScenario, LongFunction<List<Entry>> entries, Output output) {

    this.lineup = lineup;
    this.isOneScenario = isOneScenario;
    this.entries = entries;
    this.output = output;
    for (ComparedProgram program : lineup.all()) {
      nodes.put(program, Programs.inProcess(program.system()));
      sweeps.put(program, new ProgramSweep(program.system().label()));
    }
    counted = ExitStatus.countedInSweep(lineup, isOneScenario).stream().map(sweeps::get).toList();
  }

  /**
   * Runs all seeds, prints the results, and returns the exit status.
   *
   * @param command the command that repeats the comparison
   */
  int run(SeedRange seeds, String command, StopSignal stop)
      throws IOException, UserException, InterruptedException {
    Entry first = entries.apply(seeds.first()).get(0);
    String title = ComparisonTable.title(first.settings(), first.scenario());
    SweepRunner runner = new SweepRunner(seeds, output, stop);
    boolean stopped = runner.run("compare", title, this::simulate, this::collect);
    Optional<String> hanging = hung.map(run -> run.program.system().label());
    ExitStatus status = ExitStatus.ofSweep(counted, counted.size() == sweeps.size(), hanging);
    if (!output.json()) {
      System.out.println(
          SweepTable.of(List.copyOf(sweeps.values())) + Lines.wrapped(status.text()));
    }
    if (output.wantsPage() && !stopped) {
      long seed =
          firstSeed(Verdict.INVALID)
              .or(() -> firstSeed(Verdict.UNKNOWN))
              .or(() -> hung.map(run -> run.result.seed()))
              .orElse(seeds.first());
      List<ComparedRun> runs = new ComparisonRuns(entries.apply(seed), false).run(output, stop);
      Path page = Store.createComparison(output.store().path());
      Heading heading = new Heading(status.verdict(), status.text(), List.of(), command);
      ComparisonPage.write(page, heading, lineup, runs, List.of(), first.settings(), sweeps);
      output.say("The report is in " + page);
      output.open(Optional.of(page));
    }
    Verdict targets =
        lineup.all().stream()
            .filter(it -> lineup.mustMeetTargets(it, first.scenario(), isOneScenario))
            .map(it -> sweeps.get(it).summary().targetsVerdict())
            .reduce(Verdict.VALID, Verdict::and);
    return runner.conclude(status.verdict(), targets, stopped);
  }

  private List<Measured> simulate(long seed) {
    return entries.apply(seed).stream().map(this::measure).toList();
  }

  private Measured measure(Entry entry) {
    ByteCounter bytes = new ByteCounter();
    Outcome outcome =
        Simulation.runInSweep(
            entry.scenario(), nodes.get(entry.program()), entry.system().args(), bytes);
    return new Measured(
        entry.program(),
        SeedResult.of(outcome, entry.command()),
        RunFigures.of(outcome, (double) bytes.total()));
  }

  private List<SeedResult> collect(List<Measured> runs) {
    for (Measured run : runs) {
      ProgramSweep sweep = sweeps.get(run.program);
      sweep.add(run.result, run.figures);
      hung = run.result.isHandlerTimeout() ? Optional.of(run) : hung;
      if (output.json()) {
        System.out.println(sweep.json(run.result, run.figures));
      }
    }
    return runs.stream().map(Measured::result).toList();
  }

  /** Returns the first seed with which a counted program got this verdict. */
  private Optional<Long> firstSeed(Verdict verdict) {
    return counted.stream()
        .flatMap(it -> it.first(verdict).stream())
        .map(SeedResult::seed)
        .min(Long::compare);
  }
}
