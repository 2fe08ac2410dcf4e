package glomers.workbench.values;

import glomers.workbench.journal.Transmission;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * Finds messages that may carry the value 0 implicitly. Go's {@code omitempty} option omits a field
 * whose value is 0, and a Go receiver reads the missing field as 0. Not thread-safe.
 */
final class OmittedZero {
  /** Introduces the message that {@link #lastTo} returns. */
  static final String SENTENCE =
      "The value 0 had not appeared in any message between nodes. Perhaps the program omits fields that are 0,"
          + " as Go does with omitempty. If so, the following message was an attempt to send the value:";

  private final Set<String> typesWithValues = new LinkedHashSet<>();
  // Message types that can't stand for 0, such as heartbeats. A type is added when a node that has
  // not yet received 0 sends a message without values.
  private final Set<String> unrelatedTypes = new LinkedHashSet<>();
  private final Map<List<String>, Transmission> lastWithoutValues =
      new LinkedHashMap<>(); // the key is the receiver and the message type
  private boolean sawExplicitZero;

  /** Records a message and the values in it, for a sender that had already received 0. */
  void add(Transmission message, long[] values) {
    if (values.length > 0) {
      typesWithValues.add(message.type());
      sawExplicitZero |= LongStream.of(values).anyMatch(value -> value == 0);
    } else if (!message.type().endsWith("_ok")) {
      lastWithoutValues.put(List.of(message.dest(), message.type()), message);
    }
  }

  /** Like {@link #add}, but for a message whose sender had not yet received the value 0. */
  void addOfOther(Transmission message, long[] values) {
    if (values.length == 0) {
      unrelatedTypes.add(message.type());
    }
  }

  /** Returns the last message to any of the given nodes that may have omitted a 0. */
  Optional<Transmission> lastTo(List<String> nodes) {
    return lastWithoutValues.values().stream()
        .filter(message -> !sawExplicitZero && nodes.contains(message.dest()))
        .filter(message -> typesWithValues.isEmpty() || typesWithValues.contains(message.type()))
        .filter(message -> !unrelatedTypes.contains(message.type()))
        .max(Comparator.comparingLong(Transmission::id));
  }
}
