package glomers.workbench.cli;

import glomers.workbench.cli.ComparisonRuns.Entry;
import glomers.workbench.cli.NamedProgram.Executable;
import glomers.workbench.cli.NamedProgram.Ours;
import glomers.workbench.cli.NamedProgram.Use;
import glomers.workbench.page.ComparedProgram;
import glomers.workbench.page.ComparedRun;
import glomers.workbench.page.ComparisonPage;
import glomers.workbench.page.ComparisonPage.Heading;
import glomers.workbench.page.Lineup;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.ComparisonTable;
import glomers.workbench.report.ComparisonTable.Row;
import glomers.workbench.report.Results;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.scenario.Settings;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code glomers compare}: runs programs in the scenario of every challenge, side by side. */
@Command(
    name = "compare",
    description = {
      "Runs programs with the settings of challenges 3a to 3d, and shows them side by side.",
      "It compares the programs that you name; 3c stands for both of its variants. If you name only"
          + " one, or use only flags, our parts run too. A program for crash adds that challenge.",
      "It runs in virtual time, so it takes seconds; with an executable file, all programs run as"
          + " processes. With --scenario, or with a flag that changes"
          + " the scenario (any but --seed), all programs run in that one scenario instead."
          + " Settings without a flag then have the values in the row \"none\" below."
          + " If nodes crash, our program with a disk joins our parts.",
      "The exit status is 0 if the runs that count are valid, and 1 if not. Your own programs count,"
          + " or else those that you name. Unless you choose a scenario, each counts only where its"
          + " challenge applies: one for 3b also in 3a and 3d. If you name none, all runs count in a"
          + " scenario that you choose, and otherwise each part's run in its own challenge.",
      "The default seed is 1, or the scenario file's, so simulations always give the same output.",
      "With --seeds, all programs run in one scenario. Unless you choose it, it is the latest challenge of"
          + " the programs that count, or else 3c, and programs for an earlier one don't count."
    },
    customSynopsis = "glomers compare [PROGRAM]... [flags] [-- node args]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers compare",
      "  ./glomers compare --nemesis loss",
      "  ./glomers compare 3b 3c",
      "  ./glomers compare 3c 3c-batch --seeds 100",
      "  ./glomers compare my-3b my-3c",
      "  ./glomers compare ./my-node 3c-batch --challenge 3c"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
  private static final long SEED = 1;

  private static final String NO_PROCESSES =
      "--seeds needs virtual time, but --real and executable files run as processes: each seed would"
          + " take its full time, and would not repeat its run."
          + " To run a process many times, use test --test-count N";

  @Option(names = "--real", description = "Run real processes in real time. This takes minutes.")
  private boolean real;

  @Mixin private ProgramListFlags programs;
  @Mixin private ScenarioFileFlag file;
  @Mixin private ScenarioFlags flags;
  @Mixin private SweepFlags sweep;
  @Mixin private StoreFlags store;
  @ParentCommand private Glomers glomers;

  private List<NamedProgram> given; // by the command line
  private Optional<SeedRange> seeds = Optional.empty();

  @Override
  public Integer call() throws Exception {
    store.check(flags, Optional.empty());
    given = programs.named(glomers);
    seeds = sweep.seeds(flags);
    if (seeds.isPresent() && isReal()) {
      throw flags.bad(NO_PROCESSES);
    }
    Map<String, Scenario> scenarios = scenarios();
    boolean hasCrashes = scenarios.values().stream().anyMatch(Scenario::hasCrashes);
    ProgramSelection selection = new ProgramSelection(given, hasCrashes);
    Lineup lineup = lineup(selection, scenarios);
    List<String> names =
        selection.hasWords()
            ? words()
            : lineup.own().stream().flatMap(own -> own.system().words().stream()).toList();
    try {
      if (seeds.isPresent()) {
        LongFunction<List<Entry>> entries =
            seed -> entries(lineup, scenarios, it -> it.withSeed(seed), names);
        return new SweepComparison(lineup, countedInSweep(lineup), entries, flags, store)
            .run(seeds.get(), command(), glomers.stop());
      }
      return compare(lineup, entries(lineup, scenarios, it -> it, names));
    } catch (IOException | UncheckedIOException e) {
      throw new UserException(e);
    }
  }

  /** Returns the run of each program in each scenario, after {@code seeded} has chosen its seed. */
  private List<Entry> entries(
      Lineup lineup,
      Map<String, Scenario> scenarios,
      UnaryOperator<Scenario> seeded,
      List<String> names) {
    List<Entry> entries = new ArrayList<>();
    for (Map.Entry<String, Scenario> named : scenarios.entrySet()) {
      Scenario scenario = seeded.apply(named.getValue());
      for (ComparedProgram program : lineup.all()) {
        entries.add(
            new Entry(
                named.getKey(), program, scenario, command(program.system(), scenario, names)));
      }
    }
    return entries;
  }

  /** Compares the programs with one seed, and returns the exit status. */
  private int compare(Lineup lineup, List<Entry> entries)
      throws IOException, UserException, InterruptedException {
    List<ComparedRun> runs =
        new ComparisonRuns(entries, isReal()).run(flags, store, glomers.stop());
    List<Row> rows = runs.stream().map(ComparedRun::row).toList();
    List<Lesson> lessons = new ArrayList<>();
    for (ComparedProgram program : lineup.all()) {
      List<Row> its = summary("", entries, rows, entry -> entry.program().equals(program)).rows();
      lessons.add(new Lesson(program, its));
    }
    ExitStatus summary =
        summary(lineup, entries, rows).without(lessons.stream().flatMap(Lesson::excused).toList());
    boolean stopped = rows.size() < entries.size() || glomers.stop().isRequested();
    Optional<Path> page = Optional.empty();
    if (store.wantsPage() && !stopped) {
      List<String> notes = lessons.stream().flatMap(Lesson::notes).toList();
      Heading heading = new Heading(summary.verdict(), summary.toString(), notes, command());
      page = Optional.of(Store.createComparison(store.store()));
      ComparisonPage.write(page.get(), heading, lineup, runs, Map.of());
    }
    show(runs, ComparisonTable.LEGEND + Lesson.text(lessons), summary, page, stopped);
    store.open(page);
    return VerdictText.exitStatus(summary.verdict());
  }

  private void show(
      List<ComparedRun> runs,
      String lesson,
      ExitStatus summary,
      Optional<Path> page,
      boolean stopped) {
    if (store.json()) {
      System.out.println(Results.json(runs.stream().map(ComparedRun::json).toList()));
    } else {
      Paint paint = Paint.stdout();
      System.out.print(
          paint.table(ComparisonTable.of(runs.stream().map(ComparedRun::row).toList())) + lesson);
      given.forEach(it -> it.staleness().map(Lines::wrapped).ifPresent(System.out::println));
      System.out.println(summary);
      if (!isReal()) {
        System.out.println("One seed may be lucky: --seeds 100 compares the programs over many.");
      }
      page.ifPresent(file -> System.out.println("The page is " + file));
      if (given.isEmpty()) {
        String next = page.isPresent() ? "Next, open that page, and read" : "Next, read";
        System.out.println(next + " chapter 1: " + RepeatCommand.launcher() + " manual setup");
      }
      System.out.println(stopped ? paint.stopped() : paint.lastLine(summary.verdict()));
    }
  }

  private boolean isReal() {
    return real || given.stream().anyMatch(Executable.class::isInstance);
  }

  private Lineup lineup(ProgramSelection selection, Map<String, Scenario> scenarios)
      throws UserException {
    if (!glomers.nodeArgs().isEmpty() && given.stream().allMatch(Ours.class::isInstance)) {
      throw flags.bad("the words after -- are for your own programs, and you named none");
    }
    try {
      return selection.lineup(
          glomers.nodeArgs(),
          isReal() ? Use.PROCESSES : Use.SIMULATION,
          isOneScenario() ? Map.of() : scenarios,
          flags.value(Settings.CHALLENGE));
    } catch (NotSimulatedException e) {
      throw seeds.isPresent() ? e : e.withCommand(glomers.commandWith("--real"));
    }
  }

  /** The words and flags that name the programs. */
  private List<String> words() {
    return given.stream().flatMap(program -> program.words().stream()).toList();
  }

  /**
   * The command that repeats a row. Only {@code compare} runs real processes with a scenario file.
   */
  private String command(SystemUnderTest system, Scenario scenario, List<String> names) {
    if (file.isGiven() && seeds.isPresent()) {
      return file.command("simulate", system, flags, scenario.seed());
    }
    if (file.isGiven()) {
      return isReal()
          ? file.comparison(names, glomers.nodeArgs(), flags)
          : file.command("simulate", system, flags);
    }
    return RepeatCommand.of(isReal() ? "test" : "simulate", system, scenario);
  }

  /** The command that repeats the comparison. */
  private String command() {
    List<String> words = new ArrayList<>(List.of("compare"));
    if (real) {
      words.add("--real");
    }
    words.addAll(words());
    words.addAll(file.words());
    words.addAll(flags.words());
    seeds.ifPresent(range -> words.addAll(List.of("--seeds", range.first() + ".." + range.last())));
    return RepeatCommand.of(words, glomers.nodeArgs());
  }

  /** Whether the user gave one scenario, which replaces the challenges'. */
  private boolean isOneScenario() {
    return file.isGiven() || flags.any();
  }

  /** The scenarios by name. */
  private Map<String, Scenario> scenarios() {
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    Optional<ScenarioFile> read = file.read(flags);
    if (read.isPresent()) {
      scenarios.put(file.name(), flags.over(read.get().scenario()));
    } else if (flags.any()) {
      scenarios.put(
          flags.value(Settings.CHALLENGE).map(Challenge::id).orElse("as the flags say"),
          flags.scenario(Optional.empty(), SEED));
    } else if (seeds.isPresent()) {
      String id = latestChallenge().id();
      scenarios.put(id, flags.scenario(Optional.of(id), SEED));
    } else {
      List<String> ids = new ArrayList<>(PartNames.NAMES);
      ids.add(Challenge.C3D.id());
      given.forEach(it -> it.challenge().filter(Challenge.CRASH.id()::equals).ifPresent(ids::add));
      ids.forEach(id -> scenarios.put(id, flags.scenario(Optional.of(id), SEED)));
    }
    return scenarios;
  }

  /**
   * Returns the latest challenge of the user's own programs, or else of the named ones. If there
   * are none, or a program names no challenge, 3c stands in.
   */
  private Challenge latestChallenge() {
    boolean hasOwn = !given.stream().allMatch(Ours.class::isInstance);
    return given.stream()
        .filter(program -> !(hasOwn && program instanceof Ours))
        // A project that --program names has its challenge only in its POM.
        .map(program -> program.challenge().or(new JavaProject(program.path())::challenge))
        .map(id -> id.flatMap(Challenge::of).orElseGet(Challenge::last))
        .max(Challenge::compareTo)
        .orElseGet(Challenge::last);
  }

  /** Returns the programs that decide the exit status of {@code --seeds}. There is at least one. */
  private List<ComparedProgram> countedInSweep(Lineup lineup) {
    List<ComparedProgram> judged = lineup.judged().isEmpty() ? lineup.all() : lineup.judged();
    Function<ComparedProgram, Challenge> challenge =
        it -> it.challenge().orElseGet(Challenge::last);
    Challenge latest = judged.stream().map(challenge).max(Challenge::compareTo).orElseThrow();
    return judged.stream().filter(it -> isOneScenario() || challenge.apply(it) == latest).toList();
  }

  /**
   * The rows that decide the exit status: those of the user's own programs, or of the named ones,
   * or of each part in its own challenge, or all.
   */
  private ExitStatus summary(Lineup lineup, List<Entry> entries, List<Row> rows) {
    List<ComparedProgram> judged = lineup.judged();
    if (!judged.isEmpty()) {
      return summary(
          about(judged), entries, rows, it -> judged.contains(it.program()) && it.counts());
    }
    return isOneScenario()
        ? summary("all rows", entries, rows, entry -> true)
        : summary("each part in its own challenge", entries, rows, Entry::isAtHome);
  }

  private String about(List<ComparedProgram> judged) {
    boolean isOne = judged.size() == 1;
    if (judged.get(0).isOurs()) {
      String which = isOne ? judged.get(0).system().label() : "each program";
      return isOneScenario() ? which : "what " + which + " is written for";
    }
    Optional<String> flag = given.stream().flatMap(it -> it.flag().stream()).findFirst();
    return isOne ? flag.map("the program of "::concat).orElse("your program") : "your programs";
  }

  private static ExitStatus summary(
      String about, List<Entry> entries, List<Row> rows, Predicate<Entry> decides) {
    List<Row> deciding = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      if (decides.test(entries.get(i))) {
        deciding.add(rows.get(i));
      }
    }
    return new ExitStatus(about, deciding);
  }
}
