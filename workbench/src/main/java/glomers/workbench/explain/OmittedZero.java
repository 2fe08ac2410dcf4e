package glomers.workbench.explain;

import glomers.workbench.journal.Transmission;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Finds messages that may stand for the value 0 without the number: Go's omitempty leaves it out,
 * and a receiver in Go reads a missing field as 0. Not thread-safe.
 */
final class OmittedZero {
  private static final String SENTENCE =
      "No message between nodes had the value 0. Perhaps the program leaves out a 0, as Go does with omitempty, and a message without a value stands for it. If so, the last attempt was this:";

  private final Set<String> typesWithValues = new LinkedHashSet<>();
  private final Set<String> typesOfOthers = new LinkedHashSet<>(); // such as heartbeats
  private final Map<List<String>, Transmission> last =
      new LinkedHashMap<>(); // by receiver and type
  private boolean isWritten;

  /** A node that had the value 0 sent a message with these values. */
  void add(Transmission message, long[] values) {
    if (values.length > 0) {
      typesWithValues.add(message.type());
      isWritten |= LongStream.of(values).anyMatch(value -> value == 0);
    } else if (!message.type().endsWith("_ok")) {
      last.put(List.of(message.dest(), message.type()), message);
    }
  }

  /** A node that lacked the value 0 sent a message with these values. */
  void addOfOther(Transmission message, long[] values) {
    if (values.length == 0) {
      typesOfOthers.add(message.type());
    }
  }

  /** The last such message to one of these nodes, with its reason; empty if there is none. */
  List<Fact> facts(List<String> nodes) {
    return last.values().stream()
        .filter(message -> !isWritten && nodes.contains(message.dest()))
        .filter(message -> typesWithValues.isEmpty() || typesWithValues.contains(message.type()))
        .filter(message -> !typesOfOthers.contains(message.type()))
        .max(Comparator.comparingLong(Transmission::id))
        .map(message -> List.of(Fact.of(SENTENCE), Fact.sent(message)))
        .orElse(List.of());
  }
}
