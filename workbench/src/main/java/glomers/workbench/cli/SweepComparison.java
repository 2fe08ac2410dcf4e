package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Phrases;
import glomers.workbench.page.ComparedProgram;
import glomers.workbench.page.ComparedRun;
import glomers.workbench.page.ComparisonPage;
import glomers.workbench.page.Lineup;
import glomers.workbench.report.ComparisonTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.RunFigures;
import glomers.workbench.report.Store;
import glomers.workbench.report.SweepTable;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * {@code glomers compare --seeds}: runs each program with the same seeds, in one scenario.
 * Single-use.
 */
final class SweepComparison {
  private final Lineup lineup;
  private final LongFunction<List<ComparisonRuns.Entry>> entries;
  private final ScenarioFlags flags;
  private final StoreFlags store;
  private final Map<ComparedProgram, Supplier<NodeProgram>> nodes = new LinkedHashMap<>();
  private final Map<ComparedProgram, ProgramSweep> sweeps = new LinkedHashMap<>();
  private final List<ProgramSweep> counted;
  private Optional<Measured> hung = Optional.empty(); // the run whose handler ended the sweep

  private record Measured(ComparedProgram program, SeedResult result, RunFigures figures) {}

  /**
   * Prepares the programs to be simulated.
   *
   * @param counted the programs that decide the verdict
   * @param entries returns each program's run for a seed
   */
  SweepComparison(
      Lineup lineup,
      List<ComparedProgram> counted,
      LongFunction<List<ComparisonRuns.Entry>> entries,
      ScenarioFlags flags,
      StoreFlags store) {
    this.lineup = lineup;
    this.entries = entries;
    this.flags = flags;
    this.store = store;
    for (ComparedProgram program : lineup.all()) {
      nodes.put(program, Programs.inProcess(program.system(), flags));
      sweeps.put(program, new ProgramSweep(program.system().label()));
    }
    this.counted = counted.stream().map(sweeps::get).toList();
  }

  /**
   * Runs all seeds, prints the results, and returns the exit status.
   *
   * @param command the command that repeats the comparison
   */
  int run(SeedRange seeds, String command, StopSignal stop)
      throws IOException, UserException, InterruptedException {
    ComparisonRuns.Entry first = entries.apply(seeds.first()).get(0);
    String title = ComparisonTable.title(first.settings(), first.scenario());
    SweepRunner runner = new SweepRunner(seeds, store, stop);
    boolean stopped = runner.run("compare", title, this::simulate, this::collect);
    if (!store.json()) {
      System.out.println(SweepTable.of(List.copyOf(sweeps.values())) + Lines.wrapped(covered()));
    }
    if (store.wantsPage() && !stopped) {
      long seed =
          firstSeed(Verdict.INVALID)
              .or(() -> firstSeed(Verdict.UNKNOWN))
              .or(() -> hung.map(run -> run.result.seed()))
              .orElse(seeds.first());
      List<ComparedRun> runs =
          new ComparisonRuns(entries.apply(seed), false).run(flags, store, stop);
      Path page = Store.createComparison(store.store());
      ComparisonPage.write(
          page,
          new ComparisonPage.Heading(verdict(), covered(), List.of(), command),
          lineup,
          runs,
          sweeps);
      store.say("The page is " + page);
      store.open(Optional.of(page));
    }
    return runner.conclude(verdict(), stopped);
  }

  private List<Measured> simulate(long seed) {
    List<Measured> runs = new ArrayList<>();
    for (ComparisonRuns.Entry entry : entries.apply(seed)) {
      Outcome outcome =
          Simulation.run(entry.scenario(), nodes.get(entry.program()), entry.system().args());
      runs.add(
          new Measured(
              entry.program(), SeedResult.of(outcome, entry.command()), RunFigures.of(outcome)));
    }
    return runs;
  }

  private List<SeedResult> collect(List<Measured> runs) {
    for (Measured run : runs) {
      ProgramSweep sweep = sweeps.get(run.program);
      sweep.add(run.result, run.figures);
      hung = run.result.isHandlerTimeout() ? Optional.of(run) : hung;
      if (store.json()) {
        System.out.println(sweep.json(run.result, run.figures));
      }
    }
    return runs.stream().map(Measured::result).toList();
  }

  /**
   * A program that hangs ends the sweep even if it does not count, so the others have not passed.
   */
  private Verdict verdict() {
    Verdict atBest = hung.isPresent() ? Verdict.UNKNOWN : Verdict.VALID;
    return counted.stream().map(it -> it.summary().verdict()).reduce(atBest, Verdict::and);
  }

  /** Returns the first seed with which a counted program got this verdict. */
  private Optional<Long> firstSeed(Verdict verdict) {
    return counted.stream()
        .flatMap(it -> it.first(verdict).stream())
        .map(SeedResult::seed)
        .min(Long::compare);
  }

  /** Says which programs the verdict covers, and how many of their runs were valid. */
  private String covered() {
    long runs = counted.stream().mapToLong(it -> it.summary().runs()).sum();
    long failures = counted.stream().mapToLong(it -> it.summary().failures()).sum();
    String names =
        counted.size() == sweeps.size()
            ? "all programs"
            : counted.stream().map(ProgramSweep::name).collect(Collectors.joining(", "));
    String end =
        hung.map(run -> "; stopped because " + run.program.system().label() + " hangs").orElse("");
    return "The verdict covers %s: %s of %s valid%s"
        .formatted(names, runs - failures, Phrases.count(runs, "run"), end);
  }
}
