package glomers.workbench.compare;

import glomers.workbench.console.Paint;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.journal.RetransmissionCounter;
import glomers.workbench.report.Judgement;
import glomers.workbench.report.ResultRows;
import glomers.workbench.report.RunFigures;
import glomers.workbench.report.ScenarioText;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Recovery;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.Line;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A table of outcomes, one line each, at most 80 columns wide; their problems may be longer. */
public final class ComparisonTable {
  private static final String ROW = "%s %s %7s %9s %6s %6s %8s %7s %5s %s%n";
  private static final String HEADS =
      """
               missing     messages per     delay in ms         ms to
       verdict  values operation  value median  longest retries quiet%s
      """;

  private static final int VERDICT_WIDTH = 7;

  /** The room for a name, in characters. A longer name gets a line of its own. */
  private static final int NAME_WIDTH = 9;

  /** The most room for a name, if no targets need the end of the line. */
  private static final int MAX_NAME_WIDTH = 14;

  private static final String LEGEND =
      """
      %s; retries: messages sent again
      %s
      ms to quiet: how long nodes kept sending after the workload and faults ended
      """
          .formatted(RunFigures.MISSING, RunFigures.DELAY);

  /** Longest text of a problem, in characters. */
  private static final int WIDTH = 200;

  private static final String INDENT = "          ";

  private ComparisonTable() {}

  /**
   * One line of the table.
   *
   * @param settings the name of the scenario
   * @param name the system under test
   * @param retries the count of retransmitted messages
   * @param mayLackOnlyTime whether the run fails only by its final reads, which more time may mend
   * @param cause why its first missing value is missing; empty if that is not known
   */
  public record Row(
      String settings,
      String name,
      Outcome outcome,
      RetransmissionCounter.Counts retries,
      boolean mayLackOnlyTime,
      String cause) {}

  /** The width of a column with these names. */
  public static int nameWidth(Stream<String> names) {
    return names
        .mapToInt(String::length)
        .filter(it -> it <= MAX_NAME_WIDTH)
        .reduce(NAME_WIDTH, Math::max);
  }

  /** Pads a name to its column's width. A longer name gets a line of its own. */
  static String nameCell(String name, int width) {
    int room = width - name.length();
    return name + (room < 0 ? "\n" + " ".repeat(width) : " ".repeat(room));
  }

  /** The table. The rows of one scenario must be adjacent. */
  public static String of(List<Row> rows, Paint paint) {
    StringBuilder table = new StringBuilder();
    String settings = "";
    int widest = nameWidth(rows.stream().map(Row::name));
    for (Row row : rows) {
      int width = row.outcome.scenario().targets().isPresent() ? NAME_WIDTH : widest;
      if (!row.settings.equals(settings)) {
        table.append(settings.isEmpty() ? "" : "\n");
        settings = row.settings;
        Scenario scenario = row.outcome.scenario();
        table.append(title(settings, scenario));
        table.append(", seed ").append(scenario.seed()).append("\n");
        table.append(
            HEADS.formatted(scenario.targets().isPresent() ? " targets" : "").indent(width));
      }
      table.append(line(row, width, paint));
      String why = why(row);
      if (!why.isEmpty()) {
        table.append(new Line(INDENT, shortened(why)).wrapped()).append("\n");
      }
    }
    return table.append("\n").toString();
  }

  /** Explains the columns of the table with these rows. */
  static String legend(List<Row> rows) {
    boolean hasTargets = rows.stream().anyMatch(row -> row.outcome.targets().isPresent());
    return LEGEND
        + (hasTargets ? "targets: whether the run met the challenge's targets\n" : "")
        + "\n";
  }

  /** Returns a scenario's name and its settings, without the seed. */
  public static String title(String name, Scenario scenario) {
    String prefix = Challenge.of(name).isPresent() ? "Challenge " : "";
    return prefix + displayName(name) + ": " + ScenarioText.settings(scenario);
  }

  static String displayName(String scenario) {
    return scenario.equals(Comparison.CUSTOM) || scenario.equals(Comparison.INLINE)
        ? "Custom scenario"
        : scenario;
  }

  private static String line(Row row, int width, Paint paint) {
    Outcome outcome = row.outcome;
    RunFigures figures = RunFigures.of(outcome);
    String verdict = outcome.verdict().toString().toLowerCase(Locale.ROOT);

    return line(
        nameCell(row.name, width),
        paint.as(outcome.verdict(), verdict) + " ".repeat(VERDICT_WIDTH - verdict.length()),
        figures.completed() ? figures.missing() : "-",
        ResultRows.messagesPerOperation(outcome),
        RunFigures.text(figures.messagesPerValue(), 1),
        Double.isInfinite(figures.medianDelay()) ? "" : RunFigures.text(figures.medianDelay(), 0),
        RunFigures.text(figures.longestDelay(), 0),
        row.retries.retries() + (row.retries.complete() ? "" : "+"),
        outcome.quiescence().map(quiescence -> quiet(quiescence)).orElse("-"),
        outcome
            .targets()
            .filter(any -> outcome.completed())
            .map(targets -> targets.status().toString())
            .orElse(""));
  }

  private static String quiet(Recovery.Quiescence quiescence) {
    if (quiescence.undecided()) {
      return "?";
    }
    return quiescence.quiet() ? String.valueOf(quiescence.afterMillis()) : "never";
  }

  /**
   * The problem of a row, in a line: why its verdict is not valid, or else the first finding; empty
   * if there is none.
   */
  public static String why(Row row) {
    return why(row, true);
  }

  private static String why(Row row, boolean counts) {
    Judgement judged = Judgement.of(row.outcome);
    if (!judged.isForValues()) {
      // An exception explains a failed final read better than that read does.
      Stream<Finding> thrown =
          judged.findings().stream()
              .filter(it -> row.outcome.lacksFinalRead() && it.is(FindingKind.EXCEPTION));
      return thrown
          .findFirst()
          .or(judged::decisive)
          .or(() -> judged.findings().stream().findFirst())
          .map(Finding::message)
          .orElse("");
    }
    String count =
        Phrases.count(judged.missing(), "value")
            + (judged.missing() == 1 ? " is missing" : " are missing");
    String text = row.cause.isEmpty() ? count : counts ? count + ": " + row.cause : row.cause;
    return text + (row.outcome.has(FindingKind.EXCEPTION) ? " (finding: exception)" : "");
  }

  /** Returns a row's problem for the grid, whose cell already counts the missing values. */
  static String reason(Row row) {
    return shortened(why(row, false));
  }

  /** Cuts a long reason. Drops a sentence that was cut short, because its beginning can mislead. */
  static String shortened(String why) {
    return cut(why, WIDTH).replaceFirst("^(.*)\\. .*\\.{3}$", "$1");
  }

  /** A text in one line, cut to {@code room} characters. */
  private static String cut(String text, int room) {
    String line = text.strip().replaceAll("\\s*\n\\s*", " ");
    return line.length() <= room ? line : line.substring(0, room - 3) + "...";
  }

  private static String line(Object... cells) {
    return String.format(Locale.ROOT, ROW, cells).replaceAll(" +\n", "\n");
  }
}
