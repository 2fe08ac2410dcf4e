package glomers.workbench.report;

import glomers.workbench.checker.Stats;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.run.Outcome;
import glomers.workbench.text.Line;
import glomers.workbench.values.Explanation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text at the end of a test: a short block, and Maelstrom's last line. */
public final class VerdictText {
  /** The last line of a run that the user stopped. */
  public static final String STOPPED = "Stopped: no verdict.";

  /** The figures that tell programs apart. */
  private static final Set<String> BRIEF =
      Set.of("missing", "delay", "messages", "targets", "delivery");

  /** The flag that lets findings make a run invalid. */
  public static final String STRICT = "--strict";

  /** What the last line of a valid test leaves out. */
  private static final String ACCEPTED = "With %s, the test would be invalid.";

  private VerdictText() {}

  /** The block of text, without the last line. */
  public static String block(Outcome outcome, List<Explanation> explanations) {
    return block(outcome, explanations, ResultRows.of(outcome));
  }

  /**
   * The same with only the figures that tell programs apart, and with Maelstrom's unless it fails
   * the run, too.
   */
  public static String brief(Outcome outcome, List<Explanation> explanations) {
    List<Row> rows = new ArrayList<>(ResultRows.of(outcome));
    rows.removeIf(row ->
        !BRIEF.contains(row.name())
            && !(row.name().equals(ResultRows.MAELSTROM)
                && (outcome.verdict() != Verdict.INVALID || outcome.passesOnlyMaelstrom())));
    return block(outcome, explanations, rows);
  }

  private static String block(Outcome outcome, List<Explanation> explanations, List<Row> figures) {
    return block(
        Judgement.of(outcome),
        FailureNarrative.ofWritten(outcome),
        explanations,
        figures,
        outcome.stats(),
        STRICT);
  }

  /**
   * The block of any run: what decided the verdict, an example, the other findings, and figures.
   *
   * @param events the events of a written scenario, if they are shown
   * @param strictly what the reader must type for a strict verdict
   */
  public static String block(
      Judgement judged,
      List<Line> events,
      List<Explanation> explanations,
      List<Row> figures,
      Stats stats,
      String strictly) {
    List<Line> lines = new ArrayList<>(List.of(Line.of(judged.sentence())));
    cause(judged, explanations).stream().map(Row::line).forEach(lines::add);
    Optional<Explanation> example = judged.example(explanations);
    lines.addAll(events);
    example
        .map(it ->
            new Row(
                "value " + it.value(),
                String.join("\n", events.isEmpty() ? it.story() : it.briefly())))
        .filter(row -> !row.text().isEmpty())
        .map(Row::line)
        .ifPresent(lines::add);
    Row.folded(judged).stream()
        .skip(judged.decisive().stream().count())
        .map(Row::line)
        .forEach(lines::add);
    explanations.stream()
        .limit(1)
        .filter(it -> example.isEmpty() && it.isLost() && !it.cause().isEmpty())
        .forEach(it -> lines.add(new Row("also", it.cause()).line()));
    if (judged.verdict() == Verdict.VALID
        && judged.findings().stream().anyMatch(Finding::isAgainstProgram)) {
      lines.add(
          new Line(Row.exact("", ACCEPTED.formatted(strictly)), "")); // keeps a command on one line
    }
    figures.stream().filter(row -> isShown(row, judged, stats)).map(Row::line).forEach(lines::add);
    return lines.stream().map(line -> line.wrapped() + "\n").collect(Collectors.joining());
  }

  /** Returns the rows below the judgement's sentence: the example's cause, or the finding. */
  public static List<Row> cause(Judgement judged, List<Explanation> explanations) {
    Stream<Row> why = judged.example(explanations).stream().map(it -> new Row("why", it.cause()));
    Stream<Row> finding = Row.folded(judged).stream().limit(judged.decisive().stream().count());
    return Stream.concat(why.filter(it -> !it.text().isEmpty()), finding).toList();
  }

  /** Whether a figure adds to the first sentence. The page has them all. */
  private static boolean isShown(Row figure, Judgement judged, Stats stats) {
    boolean isInvalid = judged.verdict() == Verdict.INVALID;
    return switch (figure.name()) {
      case "operations" -> stats.all().fail() + stats.all().info() > 0;
      case "missing" ->
          !judged.isForValues()
              && judged.decisive().filter(it -> it.is(FindingKind.NO_FINAL_READ)).isEmpty();
      case "targets" -> !isInvalid && judged.unmet().isEmpty();
      case "messages", "delivery", ResultRows.MAELSTROM -> true;
      default -> !isInvalid;
    };
  }

  /** Formats the command to run next, on a line of its own so that it can be copied. */
  public static String next(String purpose, String command) {
    return new Row("next", "To " + purpose + ", run:") + "\n  " + command + "\n";
  }

  /**
   * Says why Maelstrom's checker would have passed an invalid run. Returns empty for any other run.
   *
   * @param run what to call the run, such as "this run"
   */
  public static Optional<String> checkersLuck(Outcome outcome, String run) {
    return luck(outcome, run).map(it -> "Maelstrom's checker " + it + ".");
  }

  /** Returns the same without its subject. */
  static Optional<String> luck(Outcome outcome, String run) {
    String why =
        outcome
                .reason()
                .filter(it -> it.is(FindingKind.NO_ANSWER) || it.is(FindingKind.NO_FINAL_READ))
                .isPresent()
            ? "does not require every request to succeed"
            : "only asks whether the last read lacks a value";
    return Optional.of("would have passed " + run + ", because it " + why)
        .filter(any -> outcome.passesOnlyMaelstrom());
  }

  /** The last line, word for word as Maelstrom prints it. */
  public static String lastLine(Verdict verdict) {
    return switch (verdict) {
      case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
      case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
      case UNKNOWN -> "Errors occurred during analysis, but no anomalies found. ಠ~ಠ";
    };
  }

  /** The last line if the verdict on the targets is worse than that on the runs. */
  public static String lastLine(Verdict verdict, Verdict targets) {
    if (targets == Verdict.UNKNOWN) {
      return "Valid, but the machine was too busy to judge the targets.";
    }
    return (verdict == Verdict.VALID ? "Valid, but at" : "At") + " least one target was missed.";
  }

  /** The exit status for a verdict, the same as Maelstrom's. */
  public static int exitStatus(Verdict verdict) {
    return switch (verdict) {
      case VALID -> 0;
      case INVALID -> 1;
      case UNKNOWN -> 2;
    };
  }
}
