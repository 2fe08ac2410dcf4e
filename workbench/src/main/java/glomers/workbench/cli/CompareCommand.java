package glomers.workbench.cli;

import glomers.workbench.cli.Comparison.Entry;
import glomers.workbench.cli.NamedProgram.Executable;
import glomers.workbench.cli.NamedProgram.Ours;
import glomers.workbench.cli.NamedProgram.Use;
import glomers.workbench.page.ComparedProgram;
import glomers.workbench.page.ComparedRun;
import glomers.workbench.page.ComparisonPage;
import glomers.workbench.page.ComparisonPage.Heading;
import glomers.workbench.page.Lineup;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.ComparisonTable;
import glomers.workbench.report.ComparisonTable.Row;
import glomers.workbench.report.Results;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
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
import java.util.function.Predicate;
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
      "The default seed is 1, or the scenario file's, so simulations always give the same output."
    },
    customSynopsis = "glomers compare [PROGRAM]... [flags] [-- node args]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers compare",
      "  ./glomers compare --nemesis loss",
      "  ./glomers compare 3b 3c",
      "  ./glomers compare my-3b my-3c",
      "  ./glomers compare ./my-node 3c-batch --challenge 3c"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
  private static final long SEED = 1;

  @Option(names = "--real", description = "Run real processes in real time. This takes minutes.")
  private boolean real;

  @Mixin private ProgramListFlags programs;
  @Mixin private ScenarioFileFlag file;
  @Mixin private ScenarioFlags flags;
  @Mixin private StoreFlags store;
  @ParentCommand private Glomers glomers;

  private List<NamedProgram> given; // by the command line

  @Override
  public Integer call() throws Exception {
    store.check(flags, Optional.empty());
    given = programs.named(glomers);
    Map<String, Scenario> scenarios = scenarios();
    boolean hasCrashes = scenarios.values().stream().anyMatch(Scenario::hasCrashes);
    ProgramSelection selection = new ProgramSelection(given, hasCrashes);
    Lineup lineup = lineup(selection, scenarios);
    List<String> names =
        selection.hasWords()
            ? words()
            : lineup.own().stream().flatMap(own -> own.system().words().stream()).toList();
    List<Entry> entries = new ArrayList<>();
    scenarios.forEach(
        (settings, scenario) -> {
          for (ComparedProgram program : lineup.all()) {
            String command = command(program.system(), scenario, names);
            entries.add(new Entry(settings, program, scenario, command));
          }
        });
    try {
      List<ComparedRun> runs = new Comparison(entries, isReal()).run(flags, store, glomers.stop());
      List<Row> rows = runs.stream().map(ComparedRun::row).toList();
      List<Lesson> lessons = new ArrayList<>();
      for (ComparedProgram program : lineup.all()) {
        List<Row> its = summary("", entries, rows, entry -> entry.program().equals(program)).rows();
        lessons.add(new Lesson(program, its));
      }
      Summary summary =
          summary(lineup, entries, rows)
              .without(lessons.stream().flatMap(Lesson::excused).toList());
      boolean stopped = rows.size() < entries.size() || glomers.stop().isRequested();
      Optional<Path> page = Optional.empty();
      if (store.wantsPage() && !stopped) {
        List<String> notes = lessons.stream().flatMap(Lesson::notes).toList();
        Heading heading = new Heading(summary.verdict(), summary.toString(), notes, command());
        page = Optional.of(Store.createComparison(store.store()));
        ComparisonPage.write(page.get(), heading, lineup, runs);
      }
      show(runs, ComparisonTable.LEGEND + Lesson.text(lessons), summary, page, stopped);
      store.open(page);
      return VerdictText.exitStatus(summary.verdict());
    } catch (IOException | UncheckedIOException e) {
      throw new UserException(e);
    }
  }

  private void show(
      List<ComparedRun> runs,
      String lesson,
      Summary summary,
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
      throw e.withCommand(glomers.commandWith("--real"));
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
    } else {
      List<String> ids = new ArrayList<>(PartNames.NAMES);
      ids.add(Challenge.C3D.id());
      given.forEach(it -> it.challenge().filter(Challenge.CRASH.id()::equals).ifPresent(ids::add));
      ids.forEach(id -> scenarios.put(id, flags.scenario(Optional.of(id), SEED)));
    }
    return scenarios;
  }

  /**
   * The rows that decide the exit status: those of the user's own programs, or of the named ones,
   * or of each part in its own challenge, or all.
   */
  private Summary summary(Lineup lineup, List<Entry> entries, List<Row> rows) {
    List<ComparedProgram> judged = lineup.own().isEmpty() ? lineup.named() : lineup.own();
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

  private static Summary summary(
      String about, List<Entry> entries, List<Row> rows, Predicate<Entry> decides) {
    List<Row> deciding = new ArrayList<>();
    for (int i = 0; i < rows.size(); i++) {
      if (decides.test(entries.get(i))) {
        deciding.add(rows.get(i));
      }
    }
    return new Summary(about, deciding);
  }
}
