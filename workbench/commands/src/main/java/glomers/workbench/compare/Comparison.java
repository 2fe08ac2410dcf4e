package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonPage.Heading;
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
import glomers.workbench.console.UserException;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.Results;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.function.Predicate;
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
      if (seeds.isPresent()) {
        LongFunction<List<Entry>> entries = seed -> entries(lineup, it -> it.withSeed(seed));
        return new SweepComparison(lineup, isOneScenario, entries, output)
            .run(seeds.get(), command(real), stop);
      }
      return compare(lineup, entries(lineup, it -> it), output, stop);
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
        entries.add(new Entry(named.getKey(), program, scenario, command));
      }
    }
    return entries;
  }

  /** Compares the programs in each scenario, and returns the exit status. */
  private int compare(Lineup lineup, List<Entry> entries, Output output, StopSignal stop)
      throws IOException, UserException, InterruptedException {
    Ran ran;
    ExitStatus status;
    Optional<Path> page = Optional.empty();
    try (ProgressLine line = new ProgressLine("compare")) {
      if (!isReal()) { // a test shows its own progress
        line.follow(() -> "simulating");
      }
      ran = runAll(lineup, entries, output, stop);
      status = judge(lineup, ran);
      if (output.wantsPage() && !ran.isStopped) {
        line.follow(() -> "writing the page");
        page = Optional.of(writePage(lineup, ran, status, output, stop));
      }
    }
    if (output.json()) {
      System.out.println(Results.json(ran.runs.stream().map(ComparedRun::json).toList()));
    } else {
      printTables(lineup, ran);
      printVerdict(lineup, ran, status, page);
    }
    output.open(page);
    return VerdictText.exitStatus(status.verdict().and(targetsVerdict(lineup, ran)));
  }

  /**
   * The results of a comparison's runs.
   *
   * @param counting the entries that decide the exit status
   * @param costed the challenge whose costs are shown
   * @param sweeps each program's seeds in that challenge; empty if only one seed ran
   */
  private record Ran(
      ComparisonRuns planned,
      List<ComparedRun> runs,
      List<Entry> counting,
      Optional<String> costed,
      Map<ComparedProgram, ProgramSweep> sweeps,
      boolean isStopped) {
    List<Row> rows(Predicate<Entry> wanted) {
      return planned.select(runs, wanted).stream().map(ComparedRun::row).toList();
    }

    List<Lesson> lessons(Lineup lineup) {
      return lineup.all().stream()
          .map(program -> new Lesson(program, rows(it -> it.program().equals(program))))
          .toList();
    }

    /**
     * Returns the sweeps that count, and that failed a seed or were cut short. Leaves out a program
     * that fails as intended, because its own run already decides the status.
     */
    List<ProgramSweep> troubled() {
      return counting.stream()
          .filter(it -> !sweeps.isEmpty() && it.settings().equals(costed.get()))
          .filter(it -> !failsAsIntended(it))
          .map(it -> sweeps.get(it.program()))
          .filter(it -> it.first(Verdict.INVALID).isPresent() || it.whyCutShort().isPresent())
          .toList();
    }

    private boolean failsAsIntended(Entry entry) {
      List<Row> own = rows(entry::equals);
      return own.stream().anyMatch(new Lesson(entry.program(), own)::failsAsIntended);
    }
  }

  private Ran runAll(Lineup lineup, List<Entry> entries, Output output, StopSignal stop)
      throws UserException, InterruptedException {
    List<Entry> counting =
        entries.stream().filter(it -> ExitStatus.counts(it, lineup, isOneScenario)).toList();
    Optional<String> costed = challengeWithCosts(counting);
    boolean runsSeeds = !isOneRun && !isReal() && !output.json(); // JSON has only single runs

    ComparisonRuns planned = new ComparisonRuns(entries, isReal());
    List<ComparedRun> single = planned.run(output, stop);
    boolean fitsHeap =
        single.stream().noneMatch(it -> it.row().outcome().has(FindingKind.OUT_OF_MEMORY));
    Map<ComparedProgram, ProgramSweep> sweeps =
        costed.isPresent() && runsSeeds && fitsHeap ? sweep(lineup, costed.get(), stop) : Map.of();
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
    return new Ran(planned, runs, counting, costed, sweeps, stop.isRequested());
  }

  private ExitStatus judge(Lineup lineup, Ran ran) {
    List<Row> counted = ran.rows(ran.counting::contains);
    String about = about(lineup.judged());
    boolean isSwept = !ran.sweeps.isEmpty() && !ran.isStopped;
    ExitStatus status = ExitStatus.ofOneSeed(about, counted, ran.lessons(lineup), isSwept);
    if (isOneScenario && isSwept) {
      List<ComparedProgram> programs = ran.counting.stream().map(Entry::program).toList();
      status = status.countingSeeds(about, programs.stream().map(ran.sweeps::get).toList());
    }
    if (!ran.troubled().isEmpty()) {
      return status.withFailures(ran.costed.get(), ran.troubled());
    }
    return given.isEmpty() && !isOneScenario && !ran.isStopped ? status.ofParts() : status;
  }

  private Path writePage(Lineup lineup, Ran ran, ExitStatus status, Output output, StopSignal stop)
      throws IOException, UserException, InterruptedException {
    List<String> notes = ran.lessons(lineup).stream().flatMap(Lesson::notes).toList();
    Heading heading = new Heading(status.verdict(), status.text(), notes, command(real));
    Path page = Store.createComparison(output.store().path());
    List<ComparedRun> detour =
        isOneScenario || isReal() ? List.of() : Detour.run(lineup, output, stop);
    ComparisonPage.write(
        page, heading, lineup, ran.runs, detour, ran.costed.orElse(""), ran.sweeps);
    return page;
  }

  private void printTables(Lineup lineup, Ran ran) {
    List<Lesson> lessons = ran.lessons(lineup);
    Optional<CostTable> costs =
        ran.costed
            .filter(id -> !isOneScenario || !ran.sweeps.isEmpty())
            .map(id -> costs(id, lessons, ran.sweeps));
    if (isOneScenario) {
      List<Row> rows = ran.rows(any -> true);
      System.out.print(Paint.stdout().table(ComparisonTable.of(rows)));
      System.out.print(ComparisonTable.legend(rows) + Lesson.text(lessons, costs.isPresent()));
      costs.ifPresent(table -> System.out.print("\n" + Overview.costText(table, lessons)));
    } else {
      System.out.print(new Overview(lessons, costs, lineup.aimsAtTargets()).text(Paint.stdout()));
      lessons.stream().flatMap(Lesson::notes).map(Overview::wrapped).forEach(System.out::println);
    }
  }

  /**
   * Returns the latest challenge that counts. 3a has no costs, and 3d and 3e have their targets.
   */
  private static Optional<String> challengeWithCosts(List<Entry> counting) {
    List<String> skipped = List.of(Challenge.C3A.id(), Challenge.C3D.id(), Challenge.C3E.id());
    return counting.stream()
        .map(Entry::settings)
        .filter(id -> !skipped.contains(id))
        .reduce((earlier, later) -> later);
  }

  /** Measures each program's costs in a challenge. Returns no runs if the user stops it. */
  private Map<ComparedProgram, ProgramSweep> sweep(Lineup lineup, String id, StopSignal stop)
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

  private CostTable costs(
      String id, List<Lesson> lessons, Map<ComparedProgram, ProgramSweep> sweeps) {
    return sweeps.isEmpty()
        ? CostTable.ofOneSeed(
            id, scenarios.get(id), lessons.stream().map(it -> it.runsIn(id)).toList())
        : CostTable.of(id, scenarios.get(id), CostTable.SEEDS, List.copyOf(sweeps.values()));
  }

  private void printVerdict(Lineup lineup, Ran ran, ExitStatus status, Optional<Path> page) {
    Paint paint = Paint.stdout();
    if (ran.isStopped) {
      System.out.println(paint.stopped());
      return;
    }
    given.forEach(it -> it.staleness().map(Lines::wrapped).ifPresent(System.out::println));
    System.out.println(
        isOneScenario ? Lines.wrapped(status.text()) : Overview.wrapped(status.text()));
    for (ProgramSweep failed : ran.troubled()) {
      String name = failed.name() + ": ";
      failed.first(Verdict.INVALID).ifPresent(it -> System.out.print(SweepTable.failure(name, it)));
    }
    printEnd(page, ran.sweeps.isEmpty(), status.verdict());
    System.out.println(paint.lastLine(status.verdict(), targetsVerdict(lineup, ran)));
  }

  /** Judges the targets of the programs that must meet them. */
  private Verdict targetsVerdict(Lineup lineup, Ran ran) {
    return ran.lessons(lineup).stream()
        .flatMap(lesson ->
            lesson.runWithTargets().stream()
                .filter(
                    run -> lineup.mustMeetTargets(lesson.program(), run.scenario(), isOneScenario)))
        .map(Outcome::targetsVerdict)
        .reduce(Verdict.VALID, Verdict::and);
  }

  private void printEnd(Optional<Path> page, boolean isOneSeed, Verdict verdict) {
    if (isOneSeed && !isReal()) {
      System.out.println("Results can vary by seed. To compare over 100 seeds, add --seeds 100.");
    }
    page.ifPresent(file -> System.out.println("The report is in " + file));
    if (given.isEmpty() && verdict == Verdict.VALID) {
      String next = page.isPresent() ? "Next, open the report and read" : "Next, read";
      System.out.println(next + " chapter 1: " + RepeatCommand.launcher() + " manual setup");
    }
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

  /** Names the runs that the verdict covers. */
  private String about(List<ComparedProgram> judged) {
    if (judged.isEmpty()) {
      return isOneScenario
          ? "all programs"
          : "our programs, each in the challenge it is written for";
    }
    boolean isOne = judged.size() == 1;
    if (judged.get(0).isOurs()) {
      String which = isOne ? judged.get(0).system().label() : "these programs";
      return isOneScenario ? which : "the challenges that " + which + " should pass";
    }
    return isOne ? "your program" : "your programs";
  }
}
