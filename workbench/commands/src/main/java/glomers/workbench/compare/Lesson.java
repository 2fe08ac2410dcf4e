package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.finding.Finding;
import glomers.workbench.program.OurProgram;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.report.RunFigures;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.TargetsResult.Status;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.text.Lines;
import glomers.workbench.text.Series;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarises one program's results in a comparison: the idea behind the program, and the scenarios
 * that it passes. Immutable.
 */
record Lesson(ComparedProgram program, List<Row> rows) {
  /** The width of the column that describes each program's idea, in characters. */
  static final int IDEA_WIDTH = 32;

  /**
   * The result text for a run that meets its performance targets. It avoids the word "passes":
   * targets are measured on a healthy network, and passing also requires surviving partitions.
   */
  private static final String MEETS_TARGETS = "meets%s targets";

  /** The grid's name for the scenario of 3d. Passing it does not solve 3d, which has partitions. */
  static final List<String> LARGE_RUN_HEADING = List.of("25 nodes,", "no faults");

  private static final String LARGE_RUN = String.join(" ", LARGE_RUN_HEADING);

  private static final String EXCUSED =
      "%s is missing values in \"%s\". The verdict ignores that run, because even a correct"
          + " program may not get every value to all 25 nodes in time.";

  /**
   * Formats each program's result in a single scenario, followed by any {@link #notes}.
   *
   * @param namesSeed whether other seeds ran, too, which may have had other results
   */
  static String text(List<Lesson> lessons, boolean namesSeed) {
    List<String> lines = new ArrayList<>();
    lines.add(
        lessons.stream().allMatch(lesson -> lesson.program.isOurs())
            ? "Each of our programs is written for one challenge, and may fail later ones:"
            : "Results by program:");
    int width = ComparisonTable.nameWidth(lessons.stream().map(Lesson::label));
    lessons.forEach(lesson -> lines.add(lesson.line(width, namesSeed)));
    lessons.forEach(lesson -> lesson.notes().map(Lines::wrapped).forEach(lines::add));
    return String.join("\n", lines) + "\n";
  }

  /** Formats the program's summary line, padding its label to {@code width} characters. */
  String line(int width, boolean namesSeed) {
    String seed = namesSeed ? " with seed " + rows.get(0).outcome().scenario().seed() : "";
    return ("%-" + (width + 1 + IDEA_WIDTH) + "s %s")
        .formatted(
            ("%-" + width + "s %s").formatted(label(), idea()),
            rows.isEmpty()
                ? "did not run"
                : result(rows.get(0)).formatted("") + seed + findings(rows.get(0)));
  }

  String idea() {
    return program.ours().map(OurProgram::idea).orElse("your program");
  }

  /**
   * Explains the program's line of the grid: its first failure, and the findings and missed targets
   * of its valid runs. A failure that counts takes precedence, because it explains the verdict.
   */
  Stream<String> reasons(boolean withTargets) {
    List<String> reasons = new ArrayList<>();
    rows.stream()
        .filter(row -> row.outcome().verdict() != Verdict.VALID)
        .sorted(
            Comparator.comparing(
                row -> isExcused(row) || program.notWrittenFor().contains(row.settings())))
        .findFirst()
        .ifPresent(row ->
            reasons.add(
                sentence(
                    row,
                    row.outcome().verdict() == Verdict.INVALID
                        ? result(row)
                        : "has no verdict in%s",
                    ComparisonTable.reason(row))));
    Set<String> reported = new LinkedHashSet<>();
    for (Row row : rows) {
      for (Finding it : row.outcome().findings()) {
        if (row.outcome().strictFindings().contains(it.kind()) && reported.add(it.kind())) {
          String why = ComparisonTable.shortened(it.message());
          reasons.add(sentence(row, "would fail%s with --strict (" + it.kind() + ")", why));
        }
      }
      row.outcome()
          .targets()
          .filter(it ->
              withTargets && it.status() != Status.MET && row.outcome().verdict() == Verdict.VALID)
          .ifPresent(it ->
              reasons.add(
                  sentence(
                      row,
                      (it.status() == Status.MISSED ? "misses" : "may miss")
                          + " the targets of challenge "
                          + judgedBy().orElseThrow().id(),
                      String.join("; ", it.reasons()))));
    }
    return reasons.stream();
  }

  /** Returns the program's run with 25 nodes, if it ran. */
  Optional<Outcome> runWithTargets() {
    return rows.stream()
        .map(Row::outcome)
        .filter(it -> it.scenario().targets().isPresent())
        .findFirst();
  }

  /** Returns the challenge whose targets judge that run. */
  Optional<Challenge> judgedBy() {
    return runWithTargets().flatMap(it -> it.scenario().targets()).flatMap(Challenge::withTargets);
  }

  /** Says whose targets judge the programs, such as "those of challenge 3e". */
  static String whoseTargets(List<Lesson> lessons) {
    Map<Challenge, List<String>> labels = new TreeMap<>();
    lessons.forEach(it ->
        it.judgedBy()
            .ifPresent(
                aim -> labels.computeIfAbsent(aim, first -> new ArrayList<>()).add(it.label())));
    return labels.keySet().stream()
        .map(aim ->
            "those of challenge "
                + aim.id()
                + (labels.size() == 1 ? "" : " for " + String.join(", ", labels.get(aim))))
        .collect(Collectors.joining("; "));
  }

  /** Formats a reason. The challenge replaces the {@code %s} in {@code predicate}. */
  private String sentence(Row row, String predicate, String why) {
    return label()
        + " "
        + predicate.formatted(" " + column("challenge ", row.settings()))
        + ": "
        + why;
  }

  /** Names a column of the grid in a sentence. Only a challenge's id gets the prefix. */
  static String column(String prefix, String scenario) {
    return scenario.equals(Challenge.C3D.id()) ? '"' + LARGE_RUN + '"' : prefix + scenario;
  }

  /**
   * Returns the program's run in a scenario as a sweep of one seed, or of none if it did not run.
   */
  ProgramSweep runsIn(String scenario) {
    ProgramSweep sweep = new ProgramSweep(label());
    rows.stream()
        .filter(row -> row.settings().equals(scenario))
        .forEach(row -> sweep.add(SeedResult.of(row.outcome(), ""), RunFigures.of(row.outcome())));
    return sweep;
  }

  /** Returns the runs that don't count although the program's challenge covers their scenario. */
  Stream<Row> excused() {
    return rows.stream().filter(this::isExcused);
  }

  /**
   * Whether a run only lacks time, in the default scenario for 3d, and the program is not written
   * for that.
   */
  private boolean isExcused(Row row) {
    return rows.size() > 1
        && row.settings().equals(Challenge.C3D.id())
        && program.aim().isEmpty()
        && row.mayLackOnlyTime();
  }

  /**
   * Returns notes on failures that the verdict leaves out, and on the first that Maelstrom would
   * miss.
   */
  Stream<String> notes() {
    List<Row> written =
        rows.stream().filter(row -> !program.notWrittenFor().contains(row.settings())).toList();
    Stream<String> excused =
        written.stream().filter(this::isExcused).map(row -> EXCUSED.formatted(label(), LARGE_RUN));
    Stream<String> lucky =
        written.stream().filter(row -> !isExcused(row)).flatMap(this::checkersLuck).limit(1);
    return Stream.of(lucky, uncounted().stream(), excused).flatMap(notes -> notes);
  }

  private Stream<String> checkersLuck(Row row) {
    String run = label() + (rows.size() == 1 ? "" : " in " + column("challenge ", row.settings()));
    return VerdictText.checkersLuck(row.outcome(), run).stream();
  }

  /**
   * Returns a note if the user's program fails scenarios beyond its own challenge. The note
   * explains why these failures don't count towards the verdict, and how to make them count.
   */
  private Optional<String> uncounted() {
    List<String> failed = uncountedFailures();
    String all = Series.of(failed.stream().map(id -> column("", id)).toList(), "and");
    String text =
        "%s fails in %s. The verdict ignores this, because the program's pom.xml is set to challenge %s.";
    String advice = " For a verdict on %1$s, add --challenge %1$s.";
    return failed.stream()
        .findFirst()
        .map(id -> id.equals(Challenge.C3D.id()) ? "" : advice.formatted(id)) // 3d adds targets
        .map(more -> text.formatted(label(), all, challenge().id()) + more);
  }

  /** Returns the scenarios that the user's program fails, but need not pass. */
  private List<String> uncountedFailures() {
    return rows.stream()
        .filter(row -> !program.isOurs() && row.outcome().verdict() == Verdict.INVALID)
        .map(Row::settings)
        .filter(program.notWrittenFor()::contains)
        .toList();
  }

  String label() {
    return program.system().label();
  }

  private String result(Row row) {
    Status targets = row.outcome().targets().map(it -> it.status()).orElse(Status.NOT_JUDGED);
    if (row.outcome().verdict() == Verdict.INVALID) {
      return failsAsIntended(row) ? "fails%s as intended" : "fails%s";
    }
    if (row.outcome().verdict() == Verdict.UNKNOWN || targets == Status.IN_DOUBT) {
      return "undecided%s";
    }
    if (targets == Status.NOT_JUDGED) {
      return row.outcome().targets().isEmpty()
          ? "passes%s"
          : "valid%s, but its costs were not checked";
    }
    return targets == Status.MET ? MEETS_TARGETS : "misses%s targets";
  }

  private static String findings(Row row) {
    List<String> kinds = row.outcome().strictFindings();
    return kinds.isEmpty() ? "" : " (findings: " + String.join(", ", kinds) + ")";
  }

  /** Whether a run of our program is invalid, and the program fails only beyond its challenge. */
  boolean failsAsIntended(Row row) {
    return row.outcome().verdict() == Verdict.INVALID
        && program.isOurs()
        && rows.stream().noneMatch(this::isUnexpectedFailure);
  }

  private boolean isUnexpectedFailure(Row row) {
    return row.outcome().verdict() == Verdict.INVALID
        && challenge().covers(row.outcome().scenario());
  }

  private Challenge challenge() {
    return program.challenge().orElseThrow();
  }
}
