package glomers.workbench.run;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.network.InjectedFault;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The result of one run of a sweep. It is small, so that a million fit in memory. Immutable.
 *
 * @param attempts the number of values that were broadcast
 * @param missing the number of {@link MissingValues}; 0 if the run was aborted
 * @param serverMessages the number of messages between nodes
 * @param affected the number of messages or nodes that faults affected
 * @param findings the kinds of the findings, in order
 * @param strictFindings those for which {@code --strict} would fail the run, if it is valid
 * @param targets empty if the scenario has none
 * @param command the command that repeats the run
 */
public record SeedResult(
    long seed,
    Verdict verdict,
    boolean passesOnlyMaelstrom,
    int attempts,
    int missing,
    int lost,
    int neverRead,
    long serverMessages,
    long affected,
    List<String> findings,
    List<String> strictFindings,
    Optional<TargetsResult> targets,
    String command) {

  public static SeedResult of(Outcome outcome, String command) {
    return new SeedResult(
        outcome.scenario().seed(),
        outcome.verdict(),
        outcome.passesOnlyMaelstrom(),
        outcome.workload().attempts(),
        outcome.completed() && outcome.verdict() != Verdict.VALID
            ? MissingValues.of(outcome).size()
            : 0,
        outcome.workload().lost().size(),
        outcome.workload().neverRead().size(),
        outcome.net().servers().sent(),
        outcome.injectedFaults().stream().mapToLong(InjectedFault::affected).sum(),
        outcome.findings().stream().map(Finding::kind).distinct().toList(),
        outcome.strictFindings(),
        outcome.targets(),
        command);
  }

  /** Whether the run was given up because code of the program did not end. */
  public boolean isHandlerTimeout() {
    return findings.contains(FindingKind.HANDLER_TIMEOUT.toString());
  }

  /** A short description of the result. */
  public String summary() {
    String values = missing > 0 ? missing + " of " + attempts + " values missing" : "";
    boolean isVacuous =
        verdict == Verdict.UNKNOWN
            && affected == 0
            && findings.contains(FindingKind.VACUOUS.toString());
    String why =
        isVacuous
            ? ". With this seed, no fault affected a message. This does not mean that the program"
                + " has a bug"
            : "";
    String label = findings.size() == 1 ? " (finding: " : " (findings: ";
    String kinds = findings.isEmpty() ? "" : label + String.join(", ", findings) + ")";
    return verdict.name().toLowerCase(Locale.ROOT)
        + (values.isEmpty() ? "" : ": ")
        + values
        + kinds
        + why;
  }

  /** The summary and the command that repeats the run, for the message of a failing unit test. */
  @Override
  public String toString() {
    return "the verdict for seed " + seed + " is " + summary() + ". To repeat the run: " + command;
  }
}
