package glomers.workbench.analyze;

import glomers.workbench.checker.CheckResult;
import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.history.Operation;
import glomers.workbench.report.Judgement;
import glomers.workbench.run.TargetsResult;
import glomers.workbench.values.Explanation;
import glomers.workbench.values.Recording;
import java.util.List;
import java.util.Optional;

/**
 * What the {@link Analyzer} found in a stored run. Immutable.
 *
 * @param recording the run and its messages, if Maelstrom's journal could be read
 * @param objection a finding for which {@code test} would fail the run, if its verdict is valid
 * @param unmetTargets the stored result for the targets, if one was missed or is in doubt
 * @param missing the number of missing values; a history alone does not show it
 * @param lacksCause whether a Maelstrom run is missing replies, and no cause was found
 * @param quotesError whether a finding quotes an error from a node's log
 * @param endedInInit whether Maelstrom gave up waiting for a reply to {@code init}
 * @param lacksGnuplot whether Maelstrom could not draw its plots
 */
record AnalyzedRun(
    List<Operation> history,
    CheckResult checked,
    Optional<Recording> recording,
    List<Finding> findings,
    Verdict verdict,
    Optional<Finding> objection,
    Optional<TargetsResult> unmetTargets,
    Optional<Integer> missing,
    List<Explanation> explanations,
    boolean lacksCause,
    boolean quotesError,
    boolean endedInInit,
    boolean lacksGnuplot) {
  /** The verdict on the stored targets. Valid if there are none. */
  Verdict targetsVerdict() {
    return unmetTargets.map(TargetsResult::verdict).orElse(Verdict.VALID);
  }

  /** The number of missing values, or of those that a history alone shows. */
  int missingOrLost() {
    return missing.orElse(checked.workload().lost().size());
  }

  /** Says what decided the verdict, or the objection to it. */
  Judgement judgement(Optional<TargetsResult> unmet) {
    return Judgement.ofStored(
        objection.isPresent() ? Verdict.INVALID : verdict,
        findings,
        missingOrLost(),
        checked.workload().attempts(),
        unmet);
  }
}
