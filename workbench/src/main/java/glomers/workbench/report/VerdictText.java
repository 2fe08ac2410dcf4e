package glomers.workbench.report;

import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Verdict;
import glomers.workbench.explain.Explanation;
import glomers.workbench.finding.Finding;
import glomers.workbench.run.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The text at the end of a test: a short block, and Maelstrom's last line. */
public final class VerdictText {
  /** The last line of a run that the user stopped. */
  public static final String STOPPED = "Stopped: no verdict.";

  /**
   * Maximum number of lost values whose explanations are shown. Of stale values, only the worst is
   * explained. The result files explain more.
   */
  private static final int EXPLANATIONS_SHOWN = 2;

  private static final Set<String> BRIEF =
      Set.of("values", "stable after", "messages", "targets", "lost", "never read");

  /** What the last line of a valid test leaves out. */
  private static final String ACCEPTED = "With --strict, the test would be invalid.";

  private VerdictText() {}

  /** The block of text, without the last line. */
  public static String block(Outcome outcome, List<Explanation> explanations) {
    int explained = outcome.workload().lost().isEmpty() ? 1 : EXPLANATIONS_SHOWN;
    return block(ResultRows.of(outcome), findings(outcome), explanations, explained);
  }

  /**
   * The rows that tell programs apart: what came through, after how long, and for how many
   * messages; the findings, unless lost values are the reason; and why a node lacked a value at the
   * end.
   */
  public static String brief(Outcome outcome, List<Explanation> explanations) {
    List<Row> rows =
        ResultRows.of(outcome).stream().filter(row -> BRIEF.contains(row.name())).toList();
    boolean lost = outcome.completed() && !outcome.workload().lost().isEmpty();
    List<Explanation> lacking = explanations.stream().filter(Explanation::isLost).toList();
    return block(rows, lost ? List.of() : findings(outcome), lacking, 1);
  }

  /**
   * The block of a history alone: as above, without the lines about the network.
   *
   * @param reasons why the verdict is not valid
   * @param explanations the explanations of lost values
   */
  public static String block(
      CheckResult checkResult, List<Finding> reasons, List<Explanation> explanations) {
    return block(ResultRows.of(checkResult), rows(reasons), explanations, EXPLANATIONS_SHOWN);
  }

  /** The block of a test that came to no operation, and so has nothing but this reason. */
  public static String block(Finding reason) {
    return block(List.of(), rows(List.of(reason)), List.of(), 0);
  }

  private static List<Row> rows(List<Finding> findings) {
    return findings.stream().map(finding -> new Row(finding.kind(), finding.message())).toList();
  }

  private static List<Row> findings(Outcome outcome) {
    List<Row> rows = new ArrayList<>(rows(outcome.findings()));
    if (outcome.verdict() == Verdict.VALID
        && outcome.findings().stream().anyMatch(Finding::isAgainstProgram)) {
      rows.add(new Row("", ACCEPTED));
    }
    return rows;
  }

  private static String block(
      List<Row> summary, List<Row> findings, List<Explanation> explanations, int explained) {
    List<Row> lines = new ArrayList<>(summary);
    lines.addAll(findings);
    for (Explanation explanation : explanations.stream().limit(explained).toList()) {
      lines.add(
          new Row("why was", "value " + explanation.value() + " " + explanation.outcome() + "?"));
      explanation.sentences().forEach(sentence -> lines.add(new Row("", sentence)));
    }
    return Row.block(lines);
  }

  /** The last line, word for word as Maelstrom prints it. */
  public static String lastLine(Verdict verdict) {
    return switch (verdict) {
      case VALID -> "Everything looks good! ヽ(‘ー`)ノ";
      case INVALID -> "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻";
      case UNKNOWN -> "Errors occurred during analysis, but no anomalies found. ಠ~ಠ";
    };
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
