package glomers.workbench.run.watch;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds nodes that round a large {@code msg_id}, such as a time in nanoseconds, because they read
 * it as a floating-point number. Their replies then answer no request, or the wrong one. Confined
 * to the event-loop thread.
 */
public final class RoundedIds implements Watcher {
  /** Up to here, a double holds every whole number. */
  private static final long EXACT = 1L << 53;

  /** With more large ids, it is not known which ones were sent, so nothing is reported. */
  static final int MOST_IDS = 10_000;

  private final FindingListener listener;
  private final Set<Long> ids = new LinkedHashSet<>();
  private final Map<Double, Long> byRounded = new LinkedHashMap<>();

  public RoundedIds(FindingListener listener) {
    this.listener = listener;
  }

  @Override
  public void sent(String node, Packet packet) {
    if (ids.size() == MOST_IDS) {
      return;
    }
    long answered = packet.inReplyTo().orElse(0);
    if (answered > EXACT && !ids.contains(answered) && byRounded.containsKey((double) answered)) {
      listener.add(
          node,
          FindingKind.ROUNDED_ID,
          ("%s replied to %s with in_reply_to %d. No request had this msg_id, but one had %d."
                  + " A floating-point number rounds ids above 2^53: use smaller ones, such as the"
                  + " time in microseconds")
              .formatted(node, packet.dest(), answered, byRounded.get((double) answered)));
    }
    long id = packet.msgId().orElse(0);
    if (id > EXACT) {
      ids.add(id);
      byRounded.put((double) id, id);
    }
  }
}
