package glomers.workbench.explain;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.message.Packet;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The {@code msg_id} that a lost request shared with requests to other nodes, or with one from
 * before a crash. A sender that looks only at the id takes their answer for the missing one, and
 * does not try again.
 */
final class SharedMsgId {
  private final long value;
  private final Transmission lost; // the last attempt
  private final Deque<Long> msgIds = new ArrayDeque<>(); // of all attempts, the last one first
  private final Map<Long, Set<String>> asked = new LinkedHashMap<>(); // receivers, by msg_id
  private final Map<Long, Set<String>> answered = new LinkedHashMap<>(); // those that answered
  private final Set<Long> earlier = new LinkedHashSet<>(); // the ids of requests to the same node

  private SharedMsgId(long value, Transmission lost) {
    this.value = value;
    this.lost = lost;
  }

  /**
   * The fact about a node that gave up sending a value; empty if no attempt shared its id.
   *
   * @param lost its last attempt
   */
  static Optional<Fact> of(long value, Transmission lost, MessageColumns messages)
      throws IOException {
    SharedMsgId shared = new SharedMsgId(value, lost);
    shared.read(messages);
    return shared.msgIds.stream().flatMap(id -> shared.fact(id).stream()).findFirst();
  }

  private void read(MessageColumns messages) throws IOException {
    messages.rewind();
    try (MessageColumns.Bodies bodies = messages.bodies()) {
      while (messages.next()) {
        Transmission message = messages.message();
        if (message.src().equals(lost.src())) {
          request(message, bodies.packet(), messages.carries(value));
        } else if (message.dest().equals(lost.src()) && message.isDelivered()) {
          answer(message, bodies.packet());
        }
      }
    }
  }

  private void request(Transmission message, Packet packet, boolean hasValue) {
    if (hasValue && message.dest().equals(lost.dest()) && message.sent() <= lost.sent()) {
      packet.msgId().ifPresent(msgIds::addFirst);
    }
    if (!packet.isReply() && packet.msgId().isPresent()) {
      add(asked, packet.msgId().getAsLong(), message.dest());
      if (message.isDelivered() && message.dest().equals(lost.dest())) {
        earlier.add(packet.msgId().getAsLong());
      }
    }
  }

  private void answer(Transmission message, Packet packet) {
    if (packet.inReplyTo().isPresent() && message.arrived() >= lost.sent()) {
      add(answered, packet.inReplyTo().getAsLong(), message.src());
    }
  }

  private static void add(Map<Long, Set<String>> nodes, long id, String node) {
    nodes.computeIfAbsent(id, first -> new LinkedHashSet<>()).add(node);
  }

  private Optional<Fact> fact(long id) {
    Set<String> both = new LinkedHashSet<>(asked.getOrDefault(id, Set.of()));
    both.retainAll(answered.getOrDefault(id, Set.of()));
    return both.contains(lost.dest())
        ? Optional.of(
                "%s had sent %s another request with the same msg_id, %d, which %2$s answered. Perhaps %1$s took that answer for this one's."
                    .formatted(lost.src(), lost.dest(), id))
            .filter(sentence -> earlier.contains(id))
            .map(Fact::of)
        : both.stream()
            .findFirst()
            .map(
                other ->
                    Fact.of(
                        "%s's requests to %s and %s had the same msg_id, %d, and %s answered. Perhaps %s took that answer for %s's, too."
                            .formatted(
                                lost.src(),
                                lost.dest(),
                                other,
                                id,
                                other,
                                lost.src(),
                                lost.dest())));
  }
}
