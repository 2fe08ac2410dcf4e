package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.finding.Phrases;
import glomers.workbench.run.Outcome;
import glomers.workbench.runner.Paint;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.Columns;
import glomers.workbench.text.Lines;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Formats a comparison over several challenges in 80 columns: the ideas of our programs, a grid of
 * programs by challenges, and the costs in one challenge. Immutable.
 *
 * @param lessons each program's runs; the later ones are absent if the user stopped the comparison
 * @param counted the runs that the verdict covers, in the order of the challenges
 * @param sweeps each program's runs with {@link Comparison#COST_SEEDS}; empty if these did not run
 */
record Overview(
    List<Lesson> lessons, List<Row> counted, Map<ComparedProgram, ProgramSweep> sweeps) {
  private static final int WIDTH = 80;

  String text(Paint paint) {
    return lessons.get(0).rows().isEmpty() ? "" : ideas() + grid(paint) + reasons() + costs();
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
    List<List<String>> rows = new ArrayList<>();
    rows.add(challenges.stream().map(Row::settings).toList());
    rows.add(challenges.stream().map(it -> difficulty(it.outcome().scenario())).toList());
    for (Lesson lesson : lessons) {
      Stream<String> cells = lesson.rows().stream().map(it -> cell(it.outcome()));
      rows.add(Stream.concat(cells, Stream.generate(() -> "-")).limit(challenges.size()).toList());
    }
    List<String> lines = Columns.ofWords(rows);
    return "Results for each challenge, with seed "
        + seed()
        + ":\n"
        + labelled(lessons, lines.stream().map(paint::cells).toList(), width(lines))
        + (lines.stream().anyMatch(it -> it.contains("missing"))
            ? "  " + RunFigures.MISSING + "\n"
            : "");
  }

  private static String difficulty(Scenario scenario) {
    if (scenario.hasCrashes()) {
      return "crashes";
    }
    return scenario.faults().contains(FaultKind.PARTITION)
        ? "partitions"
        : Phrases.count(scenario.nodeCount(), "node");
  }

  private static String cell(Outcome outcome) {
    if (outcome.verdict() == Verdict.VALID) {
      return "valid" + outcome.targets().map(it -> ", targets " + it.status()).orElse("");
    }
    int missing = outcome.completed() ? RunFigures.of(outcome).missing() : 0;
    return missing > 0 ? missing + " missing" : outcome.verdict().name().toLowerCase(Locale.ROOT);
  }

  private String reasons() {
    StringBuilder text = new StringBuilder();
    for (String reason : lessons.stream().flatMap(Lesson::reasons).toList()) {
      text.append(wrapped(reason, 2)).append('\n');
    }
    return text + "\n";
  }

  /** Formats the costs in the latest challenge that counts. 3a has none, and 3d has its targets. */
  private String costs() {
    List<String> skipped = List.of(Challenge.C3A.id(), Challenge.C3D.id());
    return counted.stream()
        .filter(row -> !skipped.contains(row.settings()))
        .reduce((earlier, later) -> later)
        .map(this::costs)
        .orElse("");
  }

  private String costs(Row challenge) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("valid runs", "messages per value", "median delay", "longest delay"));
    for (Lesson lesson : lessons) {
      ProgramSweep runs =
          sweeps.isEmpty() ? lesson.runsIn(challenge.settings()) : sweeps.get(lesson.program());
      rows.add(
          List.of(
              runs.valid(),
              RunFigures.text(runs.median(RunFigures::messagesPerValue), 1),
              RunFigures.millis(runs.median(RunFigures::medianDelay)),
              RunFigures.millis(runs.median(RunFigures::longestDelay))));
    }
    List<String> lines = Columns.ofNumbers(rows);
    String seeds =
        sweeps.isEmpty()
            ? "with seed " + seed()
            : "median over " + Comparison.COST_SEEDS.size() + " seeds";
    return "Costs in challenge %s (%s), %s:\n%s  %s\n\n"
        .formatted(
            challenge.settings(),
            difficulty(challenge.outcome().scenario()),
            seeds,
            labelled(lessons, lines, width(lines)),
            RunFigures.DELAY);
  }

  private long seed() {
    return lessons.get(0).rows().get(0).outcome().scenario().seed();
  }

  private static int width(List<String> lines) {
    return lines.stream().mapToInt(String::length).max().orElseThrow();
  }

  /**
   * Puts each program's label before its line, or above it if the label does not fit.
   *
   * @param lines any headings, followed by a line for each program
   * @param used the number of columns that these lines need
   */
  private static String labelled(List<Lesson> programs, List<String> lines, int used) {
    List<String> labels = programs.stream().map(it -> "  " + it.label()).toList();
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
