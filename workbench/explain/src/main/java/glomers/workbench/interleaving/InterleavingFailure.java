package glomers.workbench.interleaving;

import glomers.workbench.finding.FindingKind;

/**
 * A failure observed in one run of concurrent calls, such as a lost value or a deadlock. Immutable.
 *
 * @param text a sentence that describes the failure, without a full stop
 */
public record InterleavingFailure(FindingKind kind, String text) {}
