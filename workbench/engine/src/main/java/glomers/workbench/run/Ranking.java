package glomers.workbench.run;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingKind.Trait;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Ranks the possible causes of a verdict, for a run that has just ended and for a stored one.
 *
 * <p>If a run is invalid, a finding that fails any test comes first. Missing values come next,
 * because they may be its consequence, then the final reads that lack them, and last the findings
 * that only a strict test minds. Among equals, the earlier finding comes first.
 */
public final class Ranking {
  private Ranking() {}

  /** Returns the finding that explains a verdict best; empty if the verdict is valid. */
  public static Optional<Finding> first(Verdict verdict, List<Finding> findings) {
    boolean isUnknown = verdict == Verdict.UNKNOWN;
    return findings.stream()
        .filter(it -> verdict != Verdict.VALID && !it.has(Trait.NOTE))
        .min(
            Comparator.comparing((Finding it) -> !(isUnknown ? it.has(Trait.UNKNOWN) : isFatal(it)))
                .thenComparing(it -> it.is(FindingKind.NOT_EVERYWHERE))
                .thenComparing(it -> !it.is(FindingKind.UNFINISHED))
                .thenComparing(it -> !it.isAgainstProgram()));
  }

  /** Returns the first finding, or empty if this many missing values come before it. */
  public static Optional<Finding> unlessOutweighed(
      Optional<Finding> first, Verdict verdict, int missing) {
    boolean valuesCount = verdict == Verdict.INVALID && missing > 0;
    return first.filter(it -> !valuesCount || (isFatal(it) && !it.is(FindingKind.NOT_EVERYWHERE)));
  }

  private static boolean isFatal(Finding finding) {
    return finding.has(Trait.ENDS)
        || finding.has(Trait.INVALID)
        || finding.is(FindingKind.NO_ANSWER);
  }
}
