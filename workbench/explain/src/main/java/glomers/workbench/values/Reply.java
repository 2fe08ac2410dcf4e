package glomers.workbench.values;

import glomers.workbench.journal.MessageColumns;
import glomers.workbench.journal.Transmission;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A request and its reply. Only the request carries the value being explained. Immutable. */
public record Reply(Transmission request, Transmission message) {
  /** Finds the replies to the given requests. */
  static List<Reply> to(Set<Transmission> requests, long value, MessageColumns messages)
      throws IOException {
    Map<Long, Transmission> byId = new LinkedHashMap<>();
    requests.forEach(request -> byId.putIfAbsent(request.id(), request));
    Requests index = new Requests(messages, it -> requests.contains(it.message()));
    List<Reply> replies = new ArrayList<>();
    messages.rewind();
    while (messages.next() && replies.size() < ValueSpread.MAX_DELIVERED) {
      index
          .answeredBy(messages)
          .filter(id -> !messages.carries(value))
          .ifPresent(id -> replies.add(new Reply(byId.get(id), messages.message())));
    }
    return replies;
  }
}
