package glomers.workbench.report;

import glomers.workbench.checker.Verdict;
import glomers.workbench.explain.Explanation;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.run.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The text at the end of a test: a short block, and Maelstrom's last line. */
public final class VerdictText {
  /** The last line of a run that the user stopped. */
  public static final String STOPPED = "Stopped: no verdict.";

  /**
   * Maximum number of lost values whose explanations are shown. Of stale values, only the worst is
   * explained. The result files explain more.
   */
  private static final int EXPLANATIONS_SHOWN = 2;

  /** The flag that lets findings make a run invalid. */
  public static final String STRICT = "--strict";

  /** What the last line of a valid test leaves out. */
  private static final String ACCEPTED = "With %s, the test would be invalid.";

  private static final String LUCK = "Maelstrom's checker would have passed %s, because it %s.";

  private VerdictText() {}

  /** The block of text, without the last line. */
  public static String block(Outcome outcome, List<Explanation> explanations) {
    return block(ResultRows.of(outcome), findings(outcome), explanations, shown(explanations));
  }

  /**
   * Says why Maelstrom's checker would have passed an invalid run. Returns empty for any other run.
   *
   * @param run what to call the run, such as "this run"
   */
  public static Optional<String> checkersLuck(Outcome outcome, String run) {
    String why =
        outcome.reason().filter(it -> it.is(FindingKind.NO_ANSWER)).isPresent()
            ? "does not require a reply to every request"
            : "only asks whether the last read lacks a value";
    return Optional.of(LUCK.formatted(run, why)).filter(any -> outcome.passesOnlyMaelstrom());
  }

  /**
   * The brief rows; the findings, unless lost values are the reason; and why a node lacked a value
   * at the end.
   */
  public static String brief(Outcome outcome, List<Explanation> explanations) {
    List<Row> rows = ResultRows.brief(outcome);
    boolean lost = outcome.completed() && !outcome.workload().lost().isEmpty();
    List<Explanation> lacking = explanations.stream().filter(Explanation::isLost).toList();
    return block(rows, lost && !outcome.lacksFinalRead() ? "" : findings(outcome), lacking, 1);
  }

  /**
   * The block of a stored run.
   *
   * @param summary the rows before the findings
   * @param strictly what the reader must type for a strict verdict
   */
  public static String block(
      List<Row> summary,
      List<Finding> findings,
      Verdict verdict,
      List<Explanation> explanations,
      String strictly) {
    return block(summary, findings(findings, verdict, strictly), explanations, shown(explanations));
  }

  /** Returns how many of the explanations are printed. */
  private static int shown(List<Explanation> explanations) {
    return explanations.stream().anyMatch(one -> one.outcome().equals("lost"))
        ? EXPLANATIONS_SHOWN
        : 1;
  }

  private static String findings(Outcome outcome) {
    return findings(outcome.findings(), outcome.verdict(), STRICT)
        + checkersLuck(outcome, "this run").map(text -> new Row("", text) + "\n").orElse("");
  }

  private static String findings(List<Finding> findings, Verdict verdict, String strictly) {
    boolean isAccepted =
        verdict == Verdict.VALID && findings.stream().anyMatch(Finding::isAgainstProgram);
    // It may have a command, which must stay on one line.
    String accepted = isAccepted ? Row.exact("", ACCEPTED.formatted(strictly)) + "\n" : "";
    return Row.block(Row.folded(findings)) + accepted;
  }

  private static String block(
      List<Row> summary, String findings, List<Explanation> explanations, int explained) {
    List<Row> lines = new ArrayList<>();
    for (Explanation explanation : explanations.stream().limit(explained).toList()) {
      lines.add(
          new Row("why was", "value " + explanation.value() + " " + explanation.outcome() + "?"));
      explanation.sentences().forEach(sentence -> lines.add(new Row("", sentence)));
    }
    return Row.block(summary) + findings + Row.block(lines);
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
