package glomers.workbench.explain;

import glomers.workbench.journal.Transmission;
import java.util.List;

/**
 * A fact about a value that the records of a run show. It says its own sentence, in which "it" is
 * the value.
 */
interface Fact {
  /**
   * The sentence.
   *
   * @param messages has the words for messages and faults
   */
  String sentence(TransmissionText messages);

  /** A fact whose sentence needs no other words. */
  static Fact of(String sentence) {
    return messages -> sentence;
  }

  /** A message with it, and whether that message was delivered. */
  static Fact sent(Transmission message) {
    return messages -> messages.of(message);
  }

  /** No node sent it to some nodes again after the messages with it were lost. */
  static Fact notSentAgain(List<String> nodes, Question when) {
    return of(
        "Nobody sent it to " + TransmissionText.names(nodes) + " again" + when.byThen() + ".");
  }
}
