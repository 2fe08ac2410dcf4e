package glomers.workbench.values;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Detects a reused {@code msg_id} that may have made a node stop retrying a lost request. For
 * example, n0 sends id 7 to both n1 and n2, and mistakes n2's reply for n1's. A node may also reuse
 * an id after a crash. The sentences state only the reuse, because the messages don't show whether
 * the program would otherwise have retried.
 */
final class SharedMsgId {
  private final long value;
  private final Transmission lost; // the node's last attempt to send the value
  private final Deque<Long> attemptIds = new ArrayDeque<>(); // newest first
  private final Map<Long, Set<String>> receivers = new LinkedHashMap<>(); // by msg_id
  private final Map<Long, Set<String>> repliers = new LinkedHashMap<>(); // by msg_id
  // The msg_ids of the requests that were delivered from lost.src() to lost.dest().
  private final Set<Long> deliveredIds = new LinkedHashSet<>();

  private SharedMsgId(long value, Transmission lost) {
    this.value = value;
    this.lost = lost;
  }

  /**
   * Explains how a reused {@code msg_id} may have stopped a node from resending a value. Returns
   * empty if the messages show no such reuse.
   *
   * @param lost the node's last attempt to send the value
   */
  static Optional<Fact> of(long value, Transmission lost, MessageColumns messages)
      throws IOException {
    SharedMsgId shared = new SharedMsgId(value, lost);
    shared.read(messages);
    return shared.attemptIds.stream().flatMap(id -> shared.fact(id).stream()).findFirst();
  }

  private void read(MessageColumns messages) throws IOException {
    messages.rewind();
    while (messages.next()) {
      Transmission message = messages.message();
      if (message.src().equals(lost.src()) && messages.msgId() != MessageColumns.ABSENT) {
        addOutgoing(message, messages);
      } else if (arrivedAfterLoss(message) && messages.inReplyTo() != MessageColumns.ABSENT) {
        add(repliers, messages.inReplyTo(), message.src());
      }
    }
  }

  private void addOutgoing(Transmission message, MessageColumns body) {
    boolean isOnLink = message.dest().equals(lost.dest());
    if (isOnLink && message.sent() <= lost.sent() && body.carries(value)) {
      attemptIds.addFirst(body.msgId());
    }
    if (body.inReplyTo() == MessageColumns.ABSENT) {
      add(receivers, body.msgId(), message.dest());
      if (message.isDelivered() && isOnLink) {
        deliveredIds.add(body.msgId());
      }
    }
  }

  private boolean arrivedAfterLoss(Transmission it) {
    return it.dest().equals(lost.src()) && it.isDelivered() && it.arrived() >= lost.sent();
  }

  private static void add(Map<Long, Set<String>> nodes, long id, String node) {
    nodes.computeIfAbsent(id, first -> new LinkedHashSet<>()).add(node);
  }

  private Optional<Fact> fact(long id) {
    Set<String> both = new LinkedHashSet<>(receivers.getOrDefault(id, Set.of()));
    both.retainAll(repliers.getOrDefault(id, Set.of()));
    return both.contains(lost.dest())
        ? Optional.of(
                "%s sent %s another request with the same msg_id, %s, and %2$s replied to it. The id alone does not show which request the reply answers."
                    .formatted(lost.src(), lost.dest(), id))
            .filter(sentence -> deliveredIds.contains(id))
            .map(Fact::of)
        : both.stream()
            .findFirst()
            .map(other ->
                Fact.of(
                    "%s's messages to %s and %s had the same msg_id, %s, and %3$s replied."
                        .formatted(lost.src(), lost.dest(), other, id)));
  }
}
