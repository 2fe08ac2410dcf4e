package glomers.workbench.finding;

import java.util.Optional;

/**
 * The description of a message storm. Its advice is kept apart from its facts, because a trace of
 * the storm may contradict the advice. Immutable.
 *
 * @param route where the message that was sent too often travelled, and its type
 * @param body the fingerprint of that message's body; empty if the bodies may differ
 * @param retryAdvice sentences that hold only if a timer sends the message, each preceded by ". "
 * @param guess a sentence about a possible cause, preceded by ". "; may be empty
 */
public record Storm(
    Route route, Optional<Long> body, String facts, String retryAdvice, String guess)
    implements Finding.Subject {
  /** Messages of one type on one link. */
  public record Route(String src, String dest, String type) {}

  /** Creates a storm of messages whose bodies may differ. It has no advice. */
  public static Storm of(Route route, String facts) {
    return new Storm(route, Optional.empty(), facts, "", "");
  }

  /** Returns the finding, with all advice. */
  public Finding on(String node) {
    String text = facts + retryAdvice + guess;
    return new Finding(FindingKind.MESSAGE_STORM, Optional.of(node), text).about(this);
  }
}
