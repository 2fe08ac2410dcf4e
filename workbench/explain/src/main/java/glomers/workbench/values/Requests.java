package glomers.workbench.values;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the request that a reply answers. A program may reuse a {@code msg_id}, so a reply belongs
 * to the request most recently delivered with that id. Immutable.
 */
public final class Requests {
  /** Bounds the memory. A page has room for fewer requests and replies. */
  private static final int MAX_REQUESTS = 100_000;

  private final Map<RequestId, List<Delivery>> deliveries = new LinkedHashMap<>();

  private record RequestId(String caller, String callee, long msgId) {}

  private record Delivery(long id, long arrived, boolean isWanted) {}

  /**
   * Indexes the wanted requests, in a pass of its own, because the journal may list a lost reply
   * before its request.
   *
   * @param wanted tests the cursor's current message
   */
  public Requests(MessageColumns messages, Predicate<MessageColumns> wanted) throws IOException {
    messages.rewind();
    for (int count = 0; count < MAX_REQUESTS && messages.next(); ) {
      Transmission message = messages.message();
      if (messages.msgId() != MessageColumns.ABSENT && message.isDelivered()) {
        RequestId id = new RequestId(message.src(), message.dest(), messages.msgId());
        boolean isWanted = wanted.test(messages);
        if (isWanted || deliveries.containsKey(id)) {
          deliveries
              .computeIfAbsent(id, any -> new ArrayList<>(1))
              .add(new Delivery(message.id(), message.arrived(), isWanted));
          count++;
        }
      }
    }
  }

  /** Returns the journal's id of the wanted request that the cursor's current message answers. */
  public Optional<Long> answeredBy(MessageColumns messages) {
    Transmission reply = messages.message();
    List<Delivery> all =
        deliveries.getOrDefault(
            new RequestId(reply.dest(), reply.src(), messages.inReplyTo()), List.of());
    Comparator<Delivery> order =
        Comparator.comparingLong(Delivery::arrived).thenComparing(Delivery::id);
    int last =
        -Collections.binarySearch(all, new Delivery(reply.id(), reply.sent(), false), order) - 2;
    return last >= 0 && all.get(last).isWanted ? Optional.of(all.get(last).id) : Optional.empty();
  }

  /** Returns the request that one delivered message answers; empty if it is not a reply. */
  static Optional<Transmission> find(Transmission reply, MessageColumns messages) {
    Map<Long, Transmission> byMsgId = new LinkedHashMap<>();
    try {
      messages.rewind();
      while (messages.next()) {
        Transmission message = messages.message();
        if (message.equals(reply)) {
          return Optional.ofNullable(byMsgId.get(messages.inReplyTo()));
        }
        boolean isOpposite =
            message.src().equals(reply.dest()) && message.dest().equals(reply.src());
        if (isOpposite
            && message.isDelivered()
            && message.arrived() <= reply.sent()
            && messages.msgId() != MessageColumns.ABSENT) {
          byMsgId.put(messages.msgId(), message);
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
