package glomers.workbench.message;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table of sent messages, used to detect repeats. Requests with the same sender, receiver and
 * body (ignoring ids) share one {@link SentMessage} record. Replies are counted but not compared.
 *
 * <p>Most messages are sent only once. To save memory, the table keeps a record object only after
 * its message is repeated or listed. Not thread-safe.
 */
public final class SentMessages {
  /** The maximum number of distinct messages to remember per run, chosen to fit a CPU cache. */
  public static final int MAX_PER_RUN = 20_000;

  private static final int INITIAL_SLOTS = 64;

  private final int capacity;
  private final Map<String, Map<String, Link>> links = new LinkedHashMap<>();
  private int linkCount;
  private Slots slots = new Slots(INITIAL_SLOTS);
  private int size;
  private boolean complete = true;
  private final SentMessage replies =
      new SentMessage(new Link("", "", 0), SentMessage.REPLY, Long.MIN_VALUE);

  /**
   * Creates an empty table.
   *
   * @param capacity the maximum number of distinct messages to remember; any further message is
   *     treated as new each time it is sent
   */
  public SentMessages(int capacity) {
    this.capacity = capacity;
  }

  /**
   * Records that a message was sent.
   *
   * @param now the send time, or any other non-decreasing number
   * @return the message's record, updated to include this send
   */
  public SentMessage sent(Packet packet, long now) {
    if (packet.isReply() && packet.msgId().isEmpty()) {
      replies.recordSend(now);
      return replies;
    }
    Link link = link(packet.src(), packet.dest());
    long body = body(packet);
    int slot = slots.indexOf(body ^ link.mask);
    SentMessage sent;
    if (slots.keys[slot] == 0) {
      sent = new SentMessage(link, body, now);
      keep(sent, slot);
    } else {
      sent = slots.message(slot);
    }
    sent.recordSend(now);
    return sent;
  }

  private void keep(SentMessage sent, int slot) {
    if (size == capacity) {
      complete = false;
      return;
    }
    slots.keys[slot] = sent.body() ^ sent.link().mask;
    slots.links[slot] = sent.link();
    slots.firstSendTimes[slot] = sent.first();
    size++;
    if (4 * size > 3 * slots.keys.length) {
      keepSince(Long.MIN_VALUE, 2 * slots.keys.length);
    }
  }

  /** Returns the records of all remembered messages, in no particular order. */
  public Stream<SentMessage> all() {
    return IntStream.range(0, slots.keys.length)
        .filter(slot -> slots.keys[slot] != 0)
        .mapToObj(slots::message);
  }

  /** Returns the link from {@code src} to {@code dest}, creating it on first use. */
  public Link link(String src, String dest) {
    return links
        .computeIfAbsent(src, first -> new LinkedHashMap<>())
        .computeIfAbsent(dest, first -> new Link(src, dest, ++linkCount * 0x9e3779b97f4a7c15L));
  }

  /** Whether every message sent so far is still remembered. */
  public boolean isComplete() {
    return complete;
  }

  /** If the table is full, frees space by forgetting the messages last sent before {@code time}. */
  public void forgetBefore(long time) {
    if (size == capacity) {
      complete = false;
      keepSince(time, slots.keys.length);
    }
  }

  private void keepSince(long time, int length) {
    Slots old = slots;
    slots = new Slots(length);
    size = 0;
    for (int i = 0; i < old.keys.length; i++) {
      if (old.keys[i] != 0 && old.last(i) >= time) {
        slots.copy(old, i);
        size++;
      }
    }
  }

  private static long body(Packet packet) {
    return packet.isReply() ? SentMessage.REPLY_WITH_MSG_ID : packet.fingerprint();
  }

  /** A hash table of messages with linear probing, keyed by link and body. */
  private static final class Slots {
    final long[] keys; // a key is (body fingerprint XOR link mask), or 0 if the slot is free
    final Link[] links;
    final long[] firstSendTimes;
    final SentMessage[] messages; // an entry is null until its message is repeated or listed

    Slots(int length) {
      keys = new long[length];
      links = new Link[length];
      firstSendTimes = new long[length];
      messages = new SentMessage[length];
    }

    int indexOf(long key) {
      int slot = (int) ((key * 0xff51afd7ed558ccdL) >>> 32) & (keys.length - 1);
      while (keys[slot] != key && keys[slot] != 0) {
        slot = (slot + 1) & (keys.length - 1);
      }
      return slot;
    }

    SentMessage message(int slot) {
      if (messages[slot] == null) {
        messages[slot] =
            SentMessage.once(links[slot], keys[slot] ^ links[slot].mask, firstSendTimes[slot]);
      }
      return messages[slot];
    }

    long last(int slot) {
      return messages[slot] == null ? firstSendTimes[slot] : messages[slot].last();
    }

    void copy(Slots from, int other) {
      int slot = indexOf(from.keys[other]);
      keys[slot] = from.keys[other];
      links[slot] = from.links[other];
      firstSendTimes[slot] = from.firstSendTimes[other];
      messages[slot] = from.messages[other];
    }
  }

  /** A one-way connection from one node to another. */
  public static final class Link {
    private final String src;
    private final String dest;
    private final long mask; // the mask is XORed into hash keys, so each link has its own keys
    private int requests;
    private long lastRequestBody;

    private Link(String src, String dest, long mask) {
      this.src = src;
      this.dest = dest;
      this.mask = mask;
    }

    public String src() {
      return src;
    }

    public String dest() {
      return dest;
    }

    /** Records a request, and returns whether it differs from this link's previous request. */
    boolean recordRequest(long body) {
      boolean differs = lastRequestBody != body;
      lastRequestBody = body;
      requests++;
      return differs;
    }

    /** Returns the number of messages sent on this link, excluding replies. */
    public int requests() {
      return requests;
    }

    @Override
    public String toString() {
      return src + " -> " + dest;
    }
  }
}
