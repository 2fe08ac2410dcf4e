package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonRuns.Entry;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Executable;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.console.Output;
import glomers.workbench.console.Paint;
import glomers.workbench.console.Programs;
import glomers.workbench.console.ProgressLine;
import glomers.workbench.console.ScenarioArguments;
import glomers.workbench.console.StopSignal;
import glomers.workbench.console.SweepRunner;
import glomers.workbench.console.UserException;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.Results;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.text.Lines;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/**
 * A comparison that the user asked for: runs it, prints its table, and writes its page. Immutable.
 *
 * @param given the programs on the command line, in order
 * @param nodeArgs the arguments of the user's own programs
 * @param real whether the user asked for real processes
 * @param scenarios the scenarios by name
 * @param isOneScenario whether the user gave one scenario, which replaces the challenges'
 * @param isOneRun whether the user's flags describe a single run, so that no other seeds should run
 * @param challenge the challenge that the user chose
 * @param seeds the seeds of a sweep; empty to run each scenario's own seed
 */
public record Comparison(
    List<NamedProgram> given,
    List<String> nodeArgs,
    boolean real,
    Map<String, Scenario> scenarios,
    boolean isOneScenario,
    boolean isOneRun,
    Optional<Challenge> challenge,
    Optional<SeedRange> seeds,
    ScenarioArguments arguments) {
  /** The name in JSON of a scenario that flags define. */
  public static final String CUSTOM = "as the flags say";

  /** The name in JSON of a scenario whose text is on the command line. */
  public static final String INLINE = "given";

  /** Runs the programs, reports the results, and returns the exit status. */
  public int run(Output output, StopSignal stop) throws UserException, InterruptedException {
    boolean hasCrashes = scenarios.values().stream().anyMatch(Scenario::hasCrashes);
    Use use = isReal() ? Use.PROCESSES : Use.SIMULATION;
    Lineup lineup =
        new ProgramSelection(given, hasCrashes)
            .lineup(nodeArgs, use, isOneScenario ? Map.of() : scenarios, challenge);
    try {
      return seeds.isPresent() ? sweep(lineup, output, stop) : compare(lineup, output, stop);
    } catch (IOException | UncheckedIOException e) {
      throw new UserException(e);
    }
  }

  /** Returns the run of each program in each scenario, after {@code seeded} has chosen its seed. */
  private List<Entry> entries(Lineup lineup, UnaryOperator<Scenario> seeded) {
    List<Entry> entries = new ArrayList<>();
    for (Map.Entry<String, Scenario> named : scenarios.entrySet()) {
      Scenario scenario = seeded.apply(named.getValue());
      for (ComparedProgram program : lineup.all()) {
        String command = command(program.system(), scenario);
        boolean counts = counts(lineup, program, named.getKey());
        entries.add(new Entry(named.getKey(), program, scenario, command, counts));
      }
    }
    return entries;
  }

  /**
   * Whether a program decides the exit status in a scenario. The user's own programs do, or else
   * the named ones, or else all. Unless the user chose the scenario, it must fit their challenge.
   */
  private boolean counts(Lineup lineup, ComparedProgram program, String scenario) {
    boolean isAll = lineup.judged().isEmpty();
    boolean fits =
        (isAll || seeds.isPresent())
            ? program.challenge().orElse(Challenge.DEFAULT).id().equals(scenario)
            : !program.notWrittenFor().contains(scenario);
    return (isAll || lineup.judged().contains(program)) && (isOneScenario || fits);
  }

  /** Compares the programs with many seeds, in the only scenario. Its page shows one seed. */
  private int sweep(Lineup lineup, Output output, StopSignal stop)
      throws IOException, UserException, InterruptedException {
    LongFunction<List<Entry>> ofSeed = seed -> entries(lineup, it -> it.withSeed(seed));
    List<Entry> first = ofSeed.apply(seeds.get().first());
    String name = first.getFirst().settings();
    String title = ComparisonTable.title(name, first.getFirst().scenario());
    Sweeps sweeps = new Sweeps(lineup, output);
    SweepRunner runner = new SweepRunner(seeds.get(), output, stop);
    boolean isStopped =
        runner.run("compare", title, seed -> sweeps.simulate(ofSeed.apply(seed)), sweeps::collect);
    Grid grid = new Grid(lineup, first, List.of(), Optional.of(name), sweeps.byProgram);
    ExitStatus status = ExitStatus.of(grid, isOneScenario);
    if (!output.json()) {
      System.out.println(SweepTable.of(grid.sweeps(_ -> true)) + Lines.wrapped(status.text()));
    }
    if (output.wantsPage() && !isStopped) {
      List<Entry> shown = grid.tellingSeed().map(ofSeed::apply).orElse(first);
      List<ComparedRun> runs = new ComparisonRuns(shown, false).run(output, stop);
      Path page = Store.createComparison(output.store().path());
      Grid whole = new Grid(lineup, shown, runs, grid.swept(), grid.sweeps());
      ComparisonPage.write(page, whole, status, List.of(), command(real), List.of());
      output.say("The report is in " + page);
      output.open(Optional.of(page));
    }
    return runner.conclude(status.verdict(), status.targets(), isStopped);
  }

  /** Compares the programs in each scenario. */
  private int compare(Lineup lineup, Output output, StopSignal stop)
      throws IOException, UserException, InterruptedException {
    Grid grid;
    ExitStatus status;
    boolean isStopped;
    Optional<Path> page = Optional.empty();
    try (ProgressLine line = new ProgressLine("compare")) {
      if (!isReal()) { // a test shows its own progress
        line.follow(() -> "simulating");
      }
      grid = runAll(lineup, output, stop);
      isStopped = stop.isRequested();
      status = ExitStatus.of(grid, isOneScenario);
      if (output.wantsPage() && !isStopped) {
        line.follow(() -> "writing the page");
        page = Optional.of(Store.createComparison(output.store().path()));
        List<String> notes = grid.lessons().stream().flatMap(Lesson::notes).toList();
        List<ComparedRun> detour =
            isOneScenario || isReal() ? List.of() : Detour.run(lineup, output, stop);
        ComparisonPage.write(page.get(), grid, status, notes, command(real), detour);
      }
    }
    if (output.json()) {
      System.out.println(Results.json(grid.runs().stream().map(ComparedRun::json).toList()));
    } else {
      printTables(grid);
      if (isStopped) {
        System.out.println(Paint.stdout().stopped());
      } else {
        printVerdict(grid, status, page);
      }
    }
    output.open(page);
    return VerdictText.exitStatus(status.verdict().and(status.targets()));
  }

  private Grid runAll(Lineup lineup, Output output, StopSignal stop)
      throws UserException, InterruptedException {
    List<Entry> entries = entries(lineup, it -> it);
    Optional<String> costed = challengeWithCosts(entries);
    boolean runsSeeds = !isOneRun && !isReal() && !output.json(); // JSON has only single runs

    List<ComparedRun> single = new ComparisonRuns(entries, isReal()).run(output, stop);
    boolean fitsHeap =
        single.stream().noneMatch(it -> it.row().outcome().has(FindingKind.OUT_OF_MEMORY));
    Map<ComparedProgram, ProgramSweep> sweeps =
        costed.isPresent() && runsSeeds && fitsHeap
            ? measure(lineup, costed.get(), stop)
            : Map.of();
    List<ComparedRun> runs = new ArrayList<>();
    for (ComparedRun run : single) {
      ComparedProgram program = entries.get(runs.size()).program();
      if (sweeps.containsKey(program) && run.row().settings().equals(costed.get())) {
        // A failure is best named by the seed that the grid shows.
        sweeps
            .get(program)
            .prefer(CostTable.Run.of(program.system(), run.row().outcome()).result());
      }
      runs.add(isOneScenario ? run : run.judgedBy(lineup.aimOf(program)));
    }
    return new Grid(lineup, entries, runs, costed, sweeps);
  }

  /**
   * Returns the latest challenge that counts. 3a has no costs, and 3d and 3e have their targets.
   */
  private static Optional<String> challengeWithCosts(List<Entry> entries) {
    List<String> skipped = List.of(Challenge.C3A.id(), Challenge.C3D.id(), Challenge.C3E.id());
    return entries.stream()
        .filter(it -> it.counts() && !skipped.contains(it.settings()))
        .map(Entry::settings)
        .reduce((earlier, later) -> later);
  }

  /** Measures each program's costs in a challenge. Returns no runs if the user stops it. */
  private Map<ComparedProgram, ProgramSweep> measure(Lineup lineup, String id, StopSignal stop)
      throws InterruptedException {
    Map<ComparedProgram, ProgramSweep> sweeps = new LinkedHashMap<>();
    for (ComparedProgram it : lineup.all()) {
      sweeps.put(
          it,
          CostTable.measure(
              it.system(),
              Programs.inProcess(it.system()),
              scenarios.get(id),
              CostTable.SEEDS,
              stop::isRequested));
    }
    return stop.isRequested() ? Map.of() : sweeps;
  }

  private void printTables(Grid grid) {
    List<Lesson> lessons = grid.lessons();
    Optional<CostTable> costs =
        grid.swept()
            .filter(_ -> !isOneScenario || !grid.sweeps().isEmpty())
            .map(id -> costs(id, grid));
    if (isOneScenario) {
      List<Row> rows = grid.rows(_ -> true);
      System.out.print(ComparisonTable.of(rows, Paint.stdout()));
      System.out.print(ComparisonTable.legend(rows) + Lesson.text(lessons, costs.isPresent()));
      costs.ifPresent(table -> System.out.print("\n" + Overview.costText(table, lessons)));
    } else {
      System.out.print(
          new Overview(lessons, costs, grid.lineup().aimsAtTargets()).text(Paint.stdout()));
      lessons.stream().flatMap(Lesson::notes).map(Overview::wrapped).forEach(System.out::println);
    }
  }

  private CostTable costs(String id, Grid grid) {
    return grid.sweeps().isEmpty()
        ? CostTable.ofOneSeed(
            id, scenarios.get(id), grid.lessons().stream().map(it -> it.runsIn(id)).toList())
        : CostTable.of(id, scenarios.get(id), CostTable.SEEDS, grid.sweeps(_ -> true));
  }

  private void printVerdict(Grid grid, ExitStatus status, Optional<Path> page) {
    given.forEach(it -> it.staleness().map(Lines::wrapped).ifPresent(System.out::println));
    System.out.println(
        isOneScenario ? Lines.wrapped(status.text()) : Overview.wrapped(status.text()));
    for (ProgramSweep failed : grid.troubled()) {
      String name = failed.name() + ": ";
      failed.first(Verdict.INVALID).ifPresent(it -> System.out.print(SweepTable.failure(name, it)));
    }
    if (grid.sweeps().isEmpty() && !isReal()) {
      System.out.println("Results can vary by seed. To compare over 100 seeds, add --seeds 100.");
    }
    page.ifPresent(file -> System.out.println("The report is in " + Printable.of(file)));
    if (given.isEmpty() && status.verdict() == Verdict.VALID) {
      String next = page.isPresent() ? "Next, open the report and read" : "Next, read";
      System.out.println(next + " chapter 1: " + RepeatCommand.launcher() + " manual setup");
    }
    System.out.println(Paint.stdout().lastLine(status.verdict(), status.targets()));
  }

  private boolean isReal() {
    return real || given.stream().anyMatch(Executable.class::isInstance);
  }

  /**
   * The command that repeats a row. Only {@code compare} runs real processes with a scenario file.
   */
  private String command(SystemUnderTest system, Scenario scenario) {
    if (isReal() && arguments.file().isPresent()) {
      return command(true);
    }
    ScenarioArguments seeded = seeds.isPresent() ? arguments.withSeed(scenario.seed()) : arguments;
    return seeded.command(isReal() ? "test" : "simulate", system, scenario);
  }

  /** The command that repeats the comparison. */
  private String command(boolean withReal) {
    List<String> words =
        new ArrayList<>(withReal ? List.of("compare", "--real") : List.of("compare"));
    given.forEach(program -> words.addAll(program.words()));
    words.addAll(arguments.words());
    seeds.ifPresent(range -> words.addAll(List.of("--seeds", range.first() + ".." + range.last())));
    return RepeatCommand.of(words, nodeArgs);
  }
}
