package glomers.workbench.values;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.NumberPath;
import glomers.workbench.journal.Transmission;
import java.io.IOException;
import java.util.Collection;
import java.util.Map;

/**
 * Decides which numbers in messages are values. The workload's messages have known fields. For a
 * program's own messages, the journal decides: the numbers at a path are values if each of them was
 * a value that the sender had when it sent the message. Counters, rounds and times fail this test.
 * A value at an accepted path counts as received, so rejecting one path can lead to rejecting
 * others. The messages are looked at again until no further path is rejected.
 */
final class Carriers {
  /** If this many passes are not enough, every path of a program's own messages is rejected. */
  private static final int MOST_PASSES = 8;

  private Carriers() {}

  /**
   * Rejects the paths that carry no values.
   *
   * @param possession receives the values that messages brought
   */
  static void find(MessageColumns messages, Possession possession) throws IOException {
    boolean rejectedAny = true;
    for (int pass = 1; rejectedAny; pass++) {
      possession.forgetMessages();
      rejectedAny = learn(messages, possession) | rejectConstants(messages.paths());
      if (rejectedAny && pass == MOST_PASSES) {
        messages.paths().forEach(ofType -> ofType.values().forEach(NumberPath::reject));
      }
    }
  }

  private static boolean learn(MessageColumns messages, Possession possession) throws IOException {
    boolean rejectedAny = false;
    messages.rewind();
    while (messages.next()) {
      Transmission message = messages.message();
      rejectedAny |= messages.rejectUnless(possession.mayKnow(message.src(), message.sent()));
      possession.learn(message, messages.values());
    }
    return rejectedAny;
  }

  /**
   * Rejects a path whose number is the same in all messages of a type while another path varies: it
   * is a flag. Elements of lists are exempt: few lists reach a high index, so the numbers there may
   * be equal by chance.
   */
  private static boolean rejectConstants(Collection<Map<String, NumberPath>> types) {
    boolean rejectedAny = false;
    for (Map<String, NumberPath> ofType : types) {
      if (ofType.values().stream().anyMatch(path -> path.hasValues() && path.varies())) {
        for (NumberPath path : ofType.values()) {
          boolean isFlag = path.hasValues() && !path.varies() && !isInList(path, ofType.values());
          rejectedAny |= isFlag && path.reject();
        }
      }
    }
    return rejectedAny;
  }

  /**
   * Whether a path is an index in arrays of different lengths: such arrays are lists, not tuples.
   */
  private static boolean isInList(NumberPath path, Collection<NumberPath> ofType) {
    String name = path.path();
    String array = name.substring(0, name.lastIndexOf('[') + 1);
    return name.endsWith("]")
        && ofType.stream()
                .filter(other -> other.path().startsWith(array))
                .filter(
                    other -> other.path().indexOf(']', array.length()) + 1 == other.path().length())
                .mapToLong(NumberPath::count)
                .distinct()
                .count()
            > 1;
  }
}
