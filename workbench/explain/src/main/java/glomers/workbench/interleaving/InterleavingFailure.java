package glomers.workbench.interleaving;

import glomers.workbench.finding.FindingKind;

/**
 * A failure observed in one run of concurrent calls, such as a lost value or a deadlock. Immutable.
 *
 * @param text a sentence that describes the failure, without a full stop
 */
public record InterleavingFailure(FindingKind kind, String text) {
  /**
   * The result of a run with a fault that neither keeps every value nor proves a loss. It accuses
   * nobody.
   */
  static final InterleavingFailure UNDECIDED =
      new InterleavingFailure(FindingKind.NO_ANSWER, "the run is undecided");
}
