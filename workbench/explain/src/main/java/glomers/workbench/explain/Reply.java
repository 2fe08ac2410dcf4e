package glomers.workbench.explain;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import glomers.workbench.message.Packet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A request and its reply. Only the request carries the value being explained. Immutable. */
public record Reply(Transmission request, Transmission message) {
  private record RequestId(String caller, String callee, long msgId) {}

  /**
   * Finds the replies to the given requests. A program may reuse a {@code msg_id}, so each reply is
   * matched to the request most recently delivered with that id.
   */
  static List<Reply> to(Set<Transmission> requests, long value, MessageColumns messages)
      throws IOException {
    Map<RequestId, NavigableMap<Long, Transmission>> arrivals = arrivals(requests, messages);
    List<Reply> replies = new ArrayList<>();
    messages.rewind();
    try (MessageColumns.Bodies bodies = messages.bodies()) {
      while (messages.next() && replies.size() < ValueSpread.MAX_DELIVERED) {
        Transmission message = messages.message();
        Packet packet = bodies.packet();
        if (packet.inReplyTo().isPresent() && !messages.carries(value)) {
          RequestId id =
              new RequestId(message.dest(), message.src(), packet.inReplyTo().getAsLong());
          Optional.ofNullable(arrivals.get(id))
              .map(byTime -> byTime.floorEntry(message.sent()))
              .map(Map.Entry::getValue)
              .filter(requests::contains)
              .ifPresent(request -> replies.add(new Reply(request, message)));
        }
      }
    }
    return replies;
  }

  /**
   * Indexes the requests by id and arrival time. Later requests with the same id are included, so
   * that their replies are not misattributed. The journal may list a lost reply before its request,
   * so the index must be built in advance.
   */
  private static Map<RequestId, NavigableMap<Long, Transmission>> arrivals(
      Set<Transmission> requests, MessageColumns messages) throws IOException {
    Map<RequestId, NavigableMap<Long, Transmission>> arrivals = new LinkedHashMap<>();
    messages.rewind();
    try (MessageColumns.Bodies bodies = messages.bodies()) {
      while (messages.next()) {
        Transmission message = messages.message();
        Packet packet = bodies.packet();
        if (packet.msgId().isPresent() && message.isDelivered()) {
          RequestId id = new RequestId(message.src(), message.dest(), packet.msgId().getAsLong());
          if (requests.contains(message) || arrivals.containsKey(id)) {
            arrivals.computeIfAbsent(id, first -> new TreeMap<>()).put(message.arrived(), message);
          }
        }
      }
    }
    return arrivals;
  }
}
