package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonRuns.Entry;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.finding.Phrases;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the exit status of {@code compare}, and words it. Immutable.
 *
 * @param verdict the verdict on all runs that count
 * @param targets the verdict on the targets of the programs that must meet them
 * @param text says which runs the verdict covers, and how many of them were valid
 */
record ExitStatus(Verdict verdict, Verdict targets, String text) {

  /**
   * Judges the entries that count, with all their seeds, except the runs that a lesson excuses.
   *
   * @param isOneScenario whether the user chose the scenario
   */
  static ExitStatus of(Grid grid, boolean isOneScenario) {
    List<Row> rows = new ArrayList<>(grid.rows(Entry::counts));
    rows.removeAll(grid.lessons().stream().flatMap(Lesson::excused).toList());
    Verdict ofRows = all(rows.stream().map(row -> row.outcome().verdict()));
    Verdict ofSweeps = all(grid.sweeps(Entry::counts).stream().map(it -> verdict(it, grid)));
    Verdict targets =
        all(grid.lessons().stream().flatMap(it -> targets(it, grid, isOneScenario).stream()));
    return new ExitStatus(
        ofRows.and(ofSweeps),
        targets,
        grid.isOnlySwept() ? sweptText(grid) : text(grid, rows, ofRows, isOneScenario));
  }

  private static Verdict all(Stream<Verdict> verdicts) {
    return verdicts.reduce(Verdict.VALID, Verdict::and);
  }

  /**
   * Judges a program's seeds. If another program ended them by hanging, it has not passed. Among
   * seeds that ran only for the costs, one without a verdict does not count.
   */
  private static Verdict verdict(ProgramSweep sweep, Grid grid) {
    if (sweep.first(Verdict.INVALID).isPresent()) {
      return Verdict.INVALID;
    }
    boolean isOpen = sweep.summary().failures() > 0 || grid.hung().isPresent();
    return (grid.isOnlySwept() ? isOpen : sweep.whyCutShort().isPresent())
        ? Verdict.UNKNOWN
        : Verdict.VALID;
  }

  /** Judges a program's targets; empty unless it must meet them. */
  private static Optional<Verdict> targets(Lesson lesson, Grid grid, boolean isOneScenario) {
    Predicate<Scenario> mustMeet =
        it -> grid.lineup().mustMeetTargets(lesson.program(), it, isOneScenario);
    return grid.isOnlySwept()
        ? Optional.of(grid.sweeps().get(lesson.program()).summary().targetsVerdict())
            .filter(_ -> mustMeet.test(grid.entries().getFirst().scenario()))
        : lesson
            .runWithTargets()
            .filter(it -> mustMeet.test(it.scenario()))
            .map(Outcome::targetsVerdict);
  }

  private static String sweptText(Grid grid) {
    List<ProgramSweep> counted = grid.sweeps(Entry::counts);
    String names = counted.stream().map(ProgramSweep::name).collect(Collectors.joining(", "));
    return text(counted.size() == grid.sweeps().size() ? "all programs" : names, counted)
        + grid.hung().map(it -> " (stopped early because " + it.name() + " hangs)").orElse("");
  }

  private static String text(Grid grid, List<Row> rows, Verdict ofRows, boolean isOneScenario) {
    String about = about(grid.lineup().judged(), isOneScenario);
    List<ProgramSweep> counted = grid.sweeps(Entry::counts);
    Stream<ProgramSweep> failed = counted.stream().filter(it -> it.summary().failures() > 0);
    String text =
        isOneScenario && !counted.isEmpty()
            ? text(about, counted) + notValid(failed.map(ProgramSweep::name))
            : text(about, rows, !counted.isEmpty());
    if (!grid.troubled().isEmpty()) {
      List<String> named = grid.troubled().stream().map(ProgramSweep::name).toList();
      boolean saysMore =
          rows.stream()
              .filter(it -> it.outcome().verdict() != Verdict.VALID)
              .anyMatch(
                  it -> !it.settings().equals(grid.swept().get()) || !named.contains(it.name()));
      return grid.troubled().stream()
          .map(it -> trouble(it, grid.swept().get()))
          .collect(Collectors.joining(". ", saysMore ? text + ". " : "", "."));
    }
    return grid.lineup().named().isEmpty() && !isOneScenario && ofRows == Verdict.VALID
        ? "Each program passes the challenge that it is written for."
        : text;
  }

  private static String trouble(ProgramSweep program, String challenge) {
    long runs = program.summary().runs();
    String valid =
        ". It has "
            + Phrases.count(runs - program.summary().failures(), "valid run")
            + " out of "
            + runs;
    String what =
        program
            .first(Verdict.INVALID)
            .map(it -> "fails challenge " + challenge + " with seed " + it.seed() + valid)
            .orElse("has no verdict in challenge " + challenge + ", because the memory ran out");
    return "The program " + program.name() + " " + what;
  }

  /** Names the runs that the verdict covers. */
  private static String about(List<ComparedProgram> judged, boolean isOneScenario) {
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

  private static String notValid(Stream<String> names) {
    String all = names.collect(Collectors.joining(", "));
    return all.isEmpty() ? "" : " (not valid: " + all + ")";
  }

  /** One line: the rows that decide, and those of them that are not valid. */
  private static String text(String about, List<Row> rows, boolean namesSeed) {
    List<Row> others =
        rows.stream().filter(row -> row.outcome().verdict() != Verdict.VALID).toList();
    boolean oneScenario = rows.stream().map(Row::settings).distinct().count() <= 1;
    Stream<String> names =
        others.stream()
            .map(row ->
                oneScenario ? row.name() : row.name() + " in " + Lesson.column("", row.settings()));
    String seed = namesSeed ? " with seed " + rows.get(0).outcome().scenario().seed() : "";
    return text(about, rows.size(), others.size()) + seed + notValid(names);
  }

  private static String text(String about, List<ProgramSweep> sweeps) {
    long runs = sweeps.stream().mapToLong(it -> it.summary().runs()).sum();
    return text(about, runs, sweeps.stream().mapToLong(it -> it.summary().failures()).sum());
  }

  private static String text(String about, long runs, long failures) {
    return "Verdict for %s: %s of %s valid"
        .formatted(about, runs - failures, Phrases.count(runs, "run"));
  }
}
