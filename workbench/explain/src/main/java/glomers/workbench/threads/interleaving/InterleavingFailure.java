package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.SourceLocation;
import java.util.List;

/**
 * A failure observed in one run of concurrent calls, such as a lost value or a deadlock. Immutable.
 *
 * @param text a sentence that describes the failure, without a full stop
 * @param locations the source locations that the sentence names
 * @param failedCall the name of the call whose handler threw; empty if none did
 */
public record InterleavingFailure(
    FindingKind kind, String text, List<SourceLocation> locations, String failedCall) {
  /**
   * The result of a run with a fault that neither keeps every value nor proves a loss. It accuses
   * nobody.
   */
  static final InterleavingFailure UNDECIDED =
      new InterleavingFailure(FindingKind.NO_ANSWER, "the run is undecided");

  InterleavingFailure(FindingKind kind, String text, SourceLocation... locations) {
    this(kind, text, List.of(locations), "");
  }

  InterleavingFailure withNote(String note) {
    return new InterleavingFailure(kind, text + note, locations, failedCall);
  }
}
