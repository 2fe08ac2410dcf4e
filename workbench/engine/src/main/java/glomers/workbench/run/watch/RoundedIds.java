package glomers.workbench.run.watch;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Detects nodes that round a large {@code msg_id}, such as a time in nanoseconds, by parsing it as
 * a floating-point number. Their replies then match no request, or the wrong one. Confined to the
 * event-loop thread.
 */
public final class RoundedIds implements Watcher {
  /** The limit up to which a {@code double} represents every integer exactly. */
  private static final long MAX_EXACT_INTEGER = 1L << 53;

  /**
   * The maximum number of large ids to remember. Detection stops at this limit, because an
   * unrecorded id could be mistaken for a rounded one.
   */
  static final int MAX_IDS = 10_000;

  private final FindingListener listener;
  private final Set<Long> ids = new LinkedHashSet<>();
  private final Map<Double, Long> byRounded = new LinkedHashMap<>();

  public RoundedIds(FindingListener listener) {
    this.listener = listener;
  }

  @Override
  public void sent(String node, Packet packet) {
    if (ids.size() == MAX_IDS) {
      return;
    }
    long inReplyTo = packet.inReplyTo().orElse(0);
    if (inReplyTo > MAX_EXACT_INTEGER
        && !ids.contains(inReplyTo)
        && byRounded.containsKey((double) inReplyTo)) {
      listener.add(
          node,
          FindingKind.ROUNDED_ID,
          ("%s replied to %s with in_reply_to %s. That looks like a rounded copy of msg_id %s. Ids"
                  + " above 2^53 are rounded when parsed as floating-point numbers. Use smaller ids,"
                  + " such as the time in microseconds")
              .formatted(node, packet.dest(), inReplyTo, byRounded.get((double) inReplyTo)));
    }
    long id = packet.msgId().orElse(0);
    if (id > MAX_EXACT_INTEGER) {
      ids.add(id);
      byRounded.put((double) id, id);
    }
  }
}
