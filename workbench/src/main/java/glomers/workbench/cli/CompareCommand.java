package glomers.workbench.cli;

import glomers.workbench.cli.Comparison.Entry;
import glomers.workbench.page.ComparedProgram;
import glomers.workbench.page.ComparedRun;
import glomers.workbench.page.ComparisonPage;
import glomers.workbench.page.ComparisonPage.Heading;
import glomers.workbench.page.Lineup;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.executable.BuiltFile;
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
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code glomers compare}: runs every part in the scenario of every challenge, side by side. */
@Command(
    name = "compare",
    description = {
      "Runs all our solutions with the settings of challenges 3a to 3d, and shows them side by"
          + " side.",
      "It runs in virtual time, so it takes seconds. With --scenario, or with a flag that changes"
          + " the scenario (any but --seed), all programs run in that one scenario instead."
          + " Settings without a flag then have the values in the row \"none\" below."
          + " A simulation with crashes also runs our program with a disk.",
      "The exit status is 0 if the runs that count are valid, and 1 if not. If you name programs of"
          + " your own, only their runs count. Otherwise all runs count if there is one scenario,"
          + " and else each solution's run in its own challenge. Unless you choose a scenario, a"
          + " project counts only in the challenges that it is written for.",
      "The default seed is 1, or the scenario file's, so simulations always give the same output."
    },
    customSynopsis = "glomers compare [--bin FILE|--program DIR]... [flags] [-- node args]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers compare",
      "  ./glomers compare --nemesis loss",
      "  ./glomers compare --challenge 3b --bin ./my-node",
      "  ./glomers compare --challenge 3c --program ../anna --program ../ben"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class CompareCommand implements Callable<Integer> {
  private static final long SEED = 1;

  @Option(names = "--real", description = "Run real processes in real time. This takes minutes.")
  private boolean real;

  @Option(
      names = "--bin",
      paramLabel = "FILE",
      description =
          "Also compare this program, in any language. All programs then run as processes. Can be"
              + " repeated (default: none).")
  private List<Path> bins = List.of();

  @Option(
      names = "--program",
      paramLabel = "DIR",
      description =
          "Also compare your own Java program, from the source in this directory. Can be repeated"
              + " (default: none).")
  private List<Path> directories = List.of();

  @Mixin private ScenarioFileFlag file;
  @Mixin private ScenarioFlags flags;
  @Mixin private StoreFlags store;
  @ParentCommand private Glomers glomers;

  @Override
  public Integer call() throws Exception {
    store.check(flags, Optional.empty());
    Map<String, Scenario> scenarios = scenarios();
    Lineup lineup = lineup(scenarios);
    List<SystemUnderTest> own = lineup.own().stream().map(ComparedProgram::system).toList();
    List<Entry> entries = new ArrayList<>();
    scenarios.forEach(
        (settings, scenario) -> {
          for (ComparedProgram program : lineup.all()) {
            String command = command(program.system(), scenario, own);
            entries.add(new Entry(settings, program, scenario, command));
          }
        });
    try {
      List<ComparedRun> runs = new Comparison(entries, isReal()).run(flags, store, glomers.stop());
      List<Row> rows = runs.stream().map(ComparedRun::row).toList();
      Summary summary = summary(own, entries, rows);
      boolean stopped = rows.size() < entries.size() || glomers.stop().isRequested();
      Optional<Path> page = Optional.empty();
      if (store.wantsPage() && !stopped) {
        Heading heading = new Heading(summary.verdict(), summary.toString(), command());
        page = Optional.of(Store.createComparison(store.store()));
        ComparisonPage.write(page.get(), heading, lineup, runs);
      }
      StringBuilder lesson = new StringBuilder(ComparisonTable.LEGEND);
      for (ComparedProgram program : lineup.all()) {
        List<Row> its = summary("", entries, rows, entry -> entry.program().equals(program)).rows();
        lesson.append(new Lesson(program, its).line()).append("\n");
      }
      show(runs, lesson.toString(), summary, page, stopped);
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
      bins.forEach(bin -> BuiltFile.remark(bin).map(Lines::wrapped).ifPresent(System.out::println));
      System.out.println(summary);
      page.ifPresent(file -> System.out.println("The page is " + file));
      if (bins.isEmpty() && directories.isEmpty()) {
        String next = page.isPresent() ? "Next, open that page, and read" : "Next, read";
        System.out.println(next + " chapter 1: " + RepeatCommand.launcher() + " manual setup");
      }
      System.out.println(stopped ? paint.stopped() : paint.lastLine(summary.verdict()));
    }
  }

  private boolean isReal() {
    return real || !bins.isEmpty();
  }

  private Lineup lineup(Map<String, Scenario> scenarios) throws UserException {
    boolean hasCrashes = scenarios.values().stream().anyMatch(Scenario::hasCrashes);
    List<SystemUnderTest> exercises = hasCrashes ? Programs.withDisk(!isReal()) : List.of();
    List<SystemUnderTest> own = own(exercises);
    if (!glomers.nodeArgs().isEmpty() && own.isEmpty()) {
      throw flags.bad(
          "the words after -- are for the program of --bin or --program, and there is none");
    }
    Map<String, Scenario> unasked = isOneScenario() ? Map.of() : scenarios;
    return new Lineup(
        Stream.concat(Programs.parts().stream(), exercises.stream())
            .map(ComparedProgram::ours)
            .toList(),
        own.stream().map(system -> ComparedProgram.own(system, unasked)).toList(),
        flags.value(Settings.CHALLENGE));
  }

  /** The user's own programs, under labels that differ from each other and from the exercises'. */
  private List<SystemUnderTest> own(List<SystemUnderTest> exercises) throws UserException {
    Map<Path, SystemUnderTest> own = new LinkedHashMap<>();
    for (Path directory : directories) {
      own.put(directory, OwnProgram.of(directory, glomers.nodeArgs(), !isReal()));
    }
    for (Path bin : bins) {
      own.put(bin, Programs.of(Optional.empty(), Optional.of(bin), glomers.nodeArgs()));
    }
    List<String> names =
        Stream.concat(exercises.stream(), own.values().stream())
            .map(SystemUnderTest::label)
            .toList();
    own.replaceAll(
        (path, system) ->
            Collections.frequency(names, system.label()) == 1
                ? system
                : system.withLabel(path.toString()));
    return List.copyOf(own.values());
  }

  /**
   * The command that repeats a row. Only {@code compare} runs real processes with a scenario file.
   */
  private String command(SystemUnderTest system, Scenario scenario, List<SystemUnderTest> own) {
    if (file.isGiven()) {
      return isReal()
          ? file.comparison(own, glomers.nodeArgs(), flags)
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
    bins.forEach(program -> words.addAll(List.of("--bin", program.toString())));
    directories.forEach(program -> words.addAll(List.of("--program", program.toString())));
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
      Stream.concat(Challenge.parts().stream(), Stream.of(Challenge.C3D))
          .forEach(
              challenge ->
                  scenarios.put(challenge.id(), flags.scenario(Optional.of(challenge.id()), SEED)));
    }
    return scenarios;
  }

  /**
   * The rows that decide the exit status: those of the user's own program, or of each part in its
   * own challenge, or all.
   */
  private Summary summary(List<SystemUnderTest> own, List<Entry> entries, List<Row> rows) {
    if (!own.isEmpty()) {
      String about =
          own.size() > 1
              ? "your programs"
              : "the program of " + (bins.isEmpty() ? "--program" : "--bin");
      return summary(about, entries, rows, Entry::countsForUser);
    }
    return isOneScenario()
        ? summary("all rows", entries, rows, entry -> true)
        : summary("each part in its own challenge", entries, rows, Entry::isAtHome);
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
