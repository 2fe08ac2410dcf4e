package glomers.workbench.shrink;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.run.Outcome;
import java.util.Collections;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The kinds of failure of a test. Two tests with the same kinds failed in the same way. Immutable.
 *
 * @param kinds those of the findings that count, and {@link FindingKind#LOST}; empty if the test
 *     did not fail
 */
public record Failure(SortedSet<String> kinds) {
  public Failure {
    kinds = Collections.unmodifiableSortedSet(new TreeSet<>(kinds));
  }

  /** How a test failed. */
  public static Failure of(Outcome outcome) {
    SortedSet<String> kinds = new TreeSet<>();
    if (outcome.verdict() == Verdict.INVALID) {
      outcome.findings().stream()
          .filter(outcome::makesInvalid)
          .forEach(finding -> kinds.add(finding.kind()));
      if (!outcome.completed()) {
        kinds.add(outcome.reason().orElseThrow().kind());
      } else if (outcome.workload().verdict() == Verdict.INVALID) {
        kinds.add(FindingKind.LOST.toString());
      }
    }
    if (kinds.size() > 1) { // beside another failure, a missing final read is usually a symptom
      kinds.remove(FindingKind.NO_FINAL_READ.toString());
    }
    return new Failure(kinds);
  }

  /**
   * How a test failed, whichever node was read last. If the final reads differ, only their order
   * decides whether a value also counts as lost.
   */
  static Failure inAnyOrderOfReads(Outcome outcome) {
    SortedSet<String> kinds = new TreeSet<>(of(outcome).kinds);
    if (outcome.has(FindingKind.NOT_EVERYWHERE) && kinds.remove(FindingKind.LOST.toString())) {
      kinds.add(FindingKind.NOT_EVERYWHERE.toString());
    }
    return new Failure(kinds);
  }

  /** Whether the test failed. */
  public boolean isFailure() {
    return !kinds.isEmpty();
  }

  @Override
  public String toString() {
    // Maelstrom's word "lost" covers only some of the missing values.
    return kinds.stream()
        .map(kind -> kind.replaceFirst("^(lost|not-everywhere)$", "missing values"))
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
