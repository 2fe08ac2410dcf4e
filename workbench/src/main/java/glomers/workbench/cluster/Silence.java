package glomers.workbench.cluster;

import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import java.util.Optional;

/**
 * What is known of why a node did not reply. Immutable.
 *
 * @param cause sentences about it; empty if nothing is known
 * @param guess sentences about a reply that it may wait for; empty if there is none
 * @param lastWords describes the node's last output; nothing may follow it on the same line
 * @param delayNanos how long a delay would explain the silence, as in an {@link Excuse}
 * @param heldBack a finding of its own, if the node replied when its input ended
 * @param where where its code waits, as a predicate
 */
public record Silence(
    String cause,
    String guess,
    String lastWords,
    long delayNanos,
    Optional<Finding> heldBack,
    Optional<String> where) {

  /** The silence of a node that was not examined. */
  public Silence(String guess, String lastWords, long delayNanos) {
    this("", guess, lastWords, delayNanos, Optional.empty(), Optional.empty());
  }

  /** Whether no delay of the node explains it. */
  public boolean isCertain() {
    return delayNanos == Excuse.NEVER;
  }
}
