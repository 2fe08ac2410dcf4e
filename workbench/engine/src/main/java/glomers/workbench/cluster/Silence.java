package glomers.workbench.cluster;

import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.Located;
import java.util.Optional;

/**
 * The diagnosis of a node that did not reply. Immutable.
 *
 * @param cause the reason for the silence, worded for the user; empty if the reason is unknown
 * @param form what the cause mentions
 * @param guess a description of a reply that the silent node may itself be waiting for; empty if no
 *     such reply is suspected
 * @param lastWords a description of the node's last output. It may end with a quotation from the
 *     log, so any text appended to it must start on a new line
 * @param delayNanos the shortest stall of the machine that could explain the silence, or {@link
 *     Excuse#NEVER} if no stall could
 * @param heldBack the finding that the node withheld its reply until its STDIN was closed; empty if
 *     that did not happen
 * @param where a phrase that says where the node is stuck, such as "is waiting at main.go:41";
 *     empty if the location is unknown
 */
public record Silence(
    Located cause,
    Form form,
    String guess,
    Located lastWords,
    long delayNanos,
    Optional<Finding> heldBack,
    Optional<Located> where) {

  /** What a cause mentions, which decides how a finding may use it. */
  public enum Form {
    /** Only where threads are, without evidence such as a busy processor. */
    ONLY_LOCATION,
    /** The node's name, so the cause needs no introduction. */
    NAMES_NODE,
    /** Anything else. */
    PLAIN
  }

  /** Creates the diagnosis of a node that was not examined, so the cause is unknown. */
  public Silence(String guess, Located lastWords, long delayNanos) {
    this(
        Located.EMPTY,
        Form.PLAIN,
        guess,
        lastWords,
        delayNanos,
        Optional.empty(),
        Optional.empty());
  }

  /** Whether the node is certainly at fault, rather than just delayed by a busy machine. */
  public boolean isCertain() {
    return delayNanos == Excuse.NEVER;
  }
}
