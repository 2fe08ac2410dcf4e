package glomers.workbench.report;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Ranking;
import glomers.workbench.run.TargetsResult;
import glomers.workbench.values.Explanation;
import glomers.workbench.values.FinalReads;
import java.util.List;
import java.util.Optional;

/**
 * A verdict with what decided it, for a run that has just ended or for a stored one. Immutable.
 *
 * @param decisive the finding that decided the verdict; empty if missing values did, or if the run
 *     is valid
 * @param missing the number of missing values; 0 if the run was aborted
 * @param values the number of values that clients broadcast
 * @param unmet the result for the targets, if the run is valid but did not meet them
 * @param isEverywhere whether every node is known to have shown every value in its final read
 */
public record Judgement(
    Verdict verdict,
    List<Finding> findings,
    Optional<Finding> decisive,
    int missing,
    int values,
    Optional<TargetsResult> unmet,
    boolean isEverywhere) {
  public static Judgement of(Outcome run) {
    int missing = run.completed() ? MissingValues.of(run).size() : 0;

    return new Judgement(
        run.verdict(),
        run.findings(),
        Ranking.unlessOutweighed(run.reason(), run.verdict(), missing),
        missing,
        run.workload().attempts(),
        run.targets().filter(any -> run.targetsVerdict() != Verdict.VALID),
        isEverywhere(run));
  }

  /** Judges a stored run. That does not name its reason, so the finding that weighs most counts. */
  public static Judgement ofStored(
      Verdict verdict,
      List<Finding> findings,
      int missing,
      int values,
      Optional<TargetsResult> unmet) {

    return new Judgement(
        verdict,
        findings,
        Ranking.unlessOutweighed(Ranking.first(verdict, findings), verdict, missing),
        missing,
        values,
        unmet.filter(any -> verdict == Verdict.VALID),
        false);
  }

  /** Whether every node showed every value in its final read. */
  private static boolean isEverywhere(Outcome run) {
    FinalReads end = FinalReads.of(run);
    return end.missing().isEmpty()
        && run.workload().neverRead().isEmpty()
        && run.scenario().nodeIds().stream().allMatch(node -> end.shown(node).isPresent());
  }

  /** Whether missing values decided the verdict. */
  public boolean isForValues() {
    return verdict == Verdict.INVALID && decisive.isEmpty();
  }

  /** Returns the sentence that says what was expected and what came, or that all is well. */
  public String sentence() {
    if (decisive.isPresent()) {
      String due = decisive.get().what().due();
      return (verdict == Verdict.UNKNOWN
              ? "The verdict is unknown: "
              : due.isEmpty() ? "The run is invalid: " : "Expected " + due + ", but ")
          + parts(decisive.get())[0].replaceFirst("\\.?$", ".");
    } else if (isForValues()) {
      return "Expected %s, but %s of %s %s missing."
          .formatted(
              FindingKind.NOT_EVERYWHERE.due(), missing, values, missing == 1 ? "is" : "are");
    } else if (unmet.isPresent()) {
      return "A target is " + ResultRows.unmetTargets(unmet.get()).text() + ".";
    }
    return verdict == Verdict.UNKNOWN
        ? "The verdict is unknown."
        : isEverywhere
            ? (values == 1 ? "The value is" : "All " + values + " values are")
                + " in the final read of every node."
            : "The last successful read has every value that a node had promised by then.";
  }

  /** Returns the explanation that shows what decided the verdict, if one does. */
  public Optional<Explanation> example(List<Explanation> all) {
    boolean isSlow = unmet.filter(TargetsResult::isSlow).isPresent();
    return all.stream().findFirst().filter(first -> first.isLost() ? isForValues() : isSlow);
  }

  /** Splits a finding's message into its first sentence, and the rest if there is more. */
  static String[] parts(Finding finding) {
    return finding.message().split("\\. (?=[A-Z]|n\\d)|\n", 2);
  }
}
