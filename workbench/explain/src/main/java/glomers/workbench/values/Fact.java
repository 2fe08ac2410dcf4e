package glomers.workbench.values;

import glomers.workbench.journal.Transmission;
import java.util.ArrayList;
import java.util.Comparator;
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
    return new Timed(message.sent(), messages -> messages.of(message));
  }

  /** A fact about an event at a known time, in nanoseconds. */
  record Timed(long time, Fact fact) implements Fact {
    @Override
    public String sentence(TransmissionText messages) {
      return fact.sentence(messages);
    }
  }

  /** Sorts facts by their times. A fact without a time stays behind the fact that it follows. */
  static List<Fact> inOrder(List<Fact> facts) {
    List<Timed> all = new ArrayList<>();
    long time = Long.MIN_VALUE;
    for (Fact fact : facts) {
      time = fact instanceof Timed timed ? timed.time : time;
      all.add(new Timed(time, fact));
    }
    all.sort(Comparator.comparingLong(Timed::time));
    return new ArrayList<>(all);
  }

  /** No node sent it to some nodes again after the messages with it were lost. */
  static Fact notSentAgain(List<String> nodes, Question when) {
    return of(
        "Nobody sent it to " + TransmissionText.names(nodes) + " again" + when.byThen() + ".");
  }
}
