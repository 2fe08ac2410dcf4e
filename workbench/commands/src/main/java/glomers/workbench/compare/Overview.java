package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.console.Paint;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.ResultRows;
import glomers.workbench.report.RunFigures;
import glomers.workbench.report.ScenarioText;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.Columns;
import glomers.workbench.text.Lines;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Formats a comparison over several challenges in 80 columns: the ideas of our programs, a grid of
 * programs by challenges, and the costs in one challenge. Immutable.
 *
 * @param lessons each program's runs; the later ones are absent if the user stopped the comparison
 * @param costs empty if no challenge with costs counts
 * @param showsTargets whether the grid also judges the run with 25 nodes by targets
 */
record Overview(List<Lesson> lessons, Optional<CostTable> costs, boolean showsTargets) {
  private static final int WIDTH = 80;
  private static final int MAX_WIDE_COLUMNS = 4;

  String text(Paint paint) {
    return lessons.get(0).rows().isEmpty()
        ? ""
        : ideas()
            + grid(paint)
            + reasons()
            + costs.map(table -> costText(table, lessons)).orElse("")
            + largeRunCosts();
  }

  /** Wraps prose to the width of the tables, or to that of a narrower terminal. */
  static String wrapped(String text) {
    return wrapped(text, 0);
  }

  private static String wrapped(String text, int hangingIndent) {
    return Lines.wrapped(text, hangingIndent, Math.min(WIDTH, Lines.width()))
        .replace("\n", "\n" + " ".repeat(hangingIndent));
  }

  private String ideas() {
    List<Lesson> ours = lessons.stream().filter(it -> it.program().isOurs()).toList();
    return ours.isEmpty()
        ? ""
        : "Each of our programs is written for one challenge, and may fail later ones:\n"
            + labelled(ours, ours.stream().map(Lesson::idea).toList(), Lesson.IDEA_WIDTH)
            + "\n";
  }

  private String grid(Paint paint) {
    List<Row> challenges = lessons.get(0).rows();
    boolean isNarrow = challenges.size() > MAX_WIDE_COLUMNS;
    List<List<String>> rows = new ArrayList<>();
    rows.add(challenges.stream().map(it -> heading(it, isNarrow).get(0)).toList());
    rows.add(challenges.stream().map(it -> heading(it, isNarrow).get(1)).toList());
    for (Lesson lesson : lessons) {
      Stream<String> cells = lesson.rows().stream().map(it -> cell(it.outcome(), paint));
      rows.add(Stream.concat(cells, Stream.generate(() -> "-")).limit(challenges.size()).toList());
    }
    List<String> lines = Columns.ofWords(rows);
    boolean showsMissing =
        lessons.stream()
            .flatMap(it -> it.rows().stream())
            .anyMatch(it -> missing(it.outcome()) > 0);
    String targets = Lesson.whoseTargets(lessons);
    return "Results with seed "
        + seed()
        + ":\n"
        + labelled(lessons, lines, width(lines))
        + (showsMissing ? "  " + RunFigures.MISSING + "\n" : "")
        + (showsTargets && !targets.isEmpty()
            ? "  " + wrapped("targets: " + targets, 2) + "\n"
            : "");
  }

  /** Returns the two lines that head a run's column, in the terminal and on the page. */
  static List<String> heading(Row row, boolean isNarrow) {
    if (row.settings().equals(Challenge.C3D.id())) {
      return Lesson.LARGE_RUN_HEADING;
    }
    Scenario scenario = row.outcome().scenario();
    return isNarrow
        ? List.of("challenge", row.settings())
        : List.of("challenge " + row.settings(), ScenarioText.difficulty(scenario));
  }

  private String cell(Outcome outcome, Paint paint) {
    if (outcome.verdict() == Verdict.VALID) {
      return paint.as(Verdict.VALID, "valid")
          + outcome
              .targets()
              .filter(any -> showsTargets)
              .map(it -> ", targets " + it.status())
              .orElse("");
    }
    int missing = missing(outcome);
    return missing > 0
        ? paint.as(Verdict.INVALID, missing + " missing")
        : paint.as(outcome.verdict(), outcome.verdict().name().toLowerCase(Locale.ROOT));
  }

  /** Returns the number of missing values that a run's cell shows. */
  private static int missing(Outcome run) {
    boolean isShown = run.verdict() != Verdict.VALID && run.completed() && !run.lacksFinalRead();
    return isShown ? RunFigures.of(run).missing() : 0;
  }

  private String reasons() {
    StringBuilder text = new StringBuilder();
    for (String reason : lessons.stream().flatMap(it -> it.reasons(showsTargets)).toList()) {
      text.append(wrapped(reason, 2)).append('\n');
    }
    return text + "\n";
  }

  /** Formats a table of costs, which has a row for each lesson. */
  static String costText(CostTable table, List<Lesson> lessons) {
    List<String> lines =
        Columns.ofNumbers(table.rows().stream().map(row -> row.subList(1, row.size())).toList());
    String notes =
        table.notes().stream()
            .map(note -> wrapped("  " + note, 2) + "\n")
            .collect(Collectors.joining());
    return table.title() + ":\n" + labelled(lessons, lines, width(lines)) + notes + "\n";
  }

  /** Tabulates what the targets are about, for the programs that are written to meet them. */
  private String largeRunCosts() {
    List<Lesson> aiming =
        lessons.stream()
            .filter(it -> it.judgedBy().isPresent())
            .filter(
                it -> it.program().aim().isPresent() || it.program().solves(it.judgedBy().get()))
            .toList();
    if (!showsTargets || aiming.isEmpty()) {
      return "";
    }
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("messages per operation", "median delay", "longest delay"));
    for (Lesson lesson : aiming) {
      Outcome run = lesson.runWithTargets().orElseThrow();
      RunFigures figures = RunFigures.of(run);
      rows.add(
          List.of(
              ResultRows.messagesPerOperation(run),
              RunFigures.millis(figures.medianDelay()),
              RunFigures.millis(figures.longestDelay())));
    }
    List<String> lines = Columns.ofNumbers(rows);
    return "Costs with 25 nodes and no faults, with seed "
        + seed()
        + ":\n"
        + labelled(aiming, lines, width(lines))
        + "\n";
  }

  private long seed() {
    return lessons.get(0).rows().get(0).outcome().scenario().seed();
  }

  private static int width(List<String> lines) {
    return lines.stream().mapToInt(Columns::width).max().orElseThrow();
  }

  /**
   * Puts each program's label before its line, or above it if the label does not fit.
   *
   * @param lines any headings, followed by a line for each program
   * @param used the number of columns that these lines need
   */
  private static String labelled(List<Lesson> programs, List<String> lines, int used) {
    List<String> labels = new ArrayList<>(programs.stream().map(it -> "  " + it.label()).toList());
    if (lines.size() > labels.size()) {
      labels.add(0, "  program");
    }
    int width =
        labels.stream()
            .mapToInt(String::length)
            .filter(it -> it + 2 + used <= WIDTH)
            .max()
            .orElse(2);
    int headings = lines.size() - labels.size();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < lines.size(); i++) {
      text.append(ComparisonTable.nameCell(i < headings ? "" : labels.get(i - headings), width));
      text.append("  ").append(lines.get(i)).append('\n');
    }
    return text.toString();
  }
}
