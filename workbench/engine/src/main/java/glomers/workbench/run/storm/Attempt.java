package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import java.util.Locale;

/**
 * One transmission of a message that a node keeps repeating, and what the receiving peer sent back
 * afterwards. Times are in nanoseconds. Confined to the event-loop thread.
 */
final class Attempt {
  private static final long NEVER = Long.MAX_VALUE;

  /** Half a second. On a busy machine, a relayed copy can overtake a faster reply. */
  private static final long MIN_LATE_IF_RELAYED = 500_000_000;

  private static final String RELAY_ADVICE =
      ". %s also received the repeated message itself, so check whether a node passes on a value that it already had";

  final Packet packet;
  final SentMessage message;
  private final Object id;
  private final long sent;
  private long resent = NEVER;
  private long replyArrived = NEVER;
  private boolean isDelivered;
  private boolean isIdResent;
  private boolean mayBeRelayed; // whether the sender has since received the same body
  private Packet back; // the peer's message that looks most like an answer; null if it sent none

  /** Follows the transmission that has just been recorded in {@code message}. */
  Attempt(Packet packet, SentMessage message) {
    this.packet = packet;
    this.message = message;
    id = idOf(packet);
    sent = message.last();
  }

  /** Returns a key for a message's {@code msg_id}, which between nodes need not be a number. */
  static Object idOf(Packet packet) {
    return packet.hasOddMsgId() ? packet.tree().get("msg_id") : packet.msgId();
  }

  /** Records a message that is sent by or to this attempt's sender. */
  void sent(Packet other, long now) {
    if (isCopy(other) && now > sent) {
      resent = Math.min(resent, now);
      isIdResent |= id.equals(idOf(other));
    } else if (isFromPeer(other) && (back == null || likeness(other) > likeness(back))) {
      back = other;
    }
  }

  /** Records the arrival of a message from or to this attempt's sender. */
  void arrived(Packet other, long now) {
    isDelivered |= isCopy(other) && id.equals(idOf(other));
    mayBeRelayed |= other.dest().equals(packet.src()) && hasSameBody(other);
    if (isFromPeer(other) && isReply(other)) {
      replyArrived = Math.min(replyArrived, now);
    }
  }

  /**
   * Describes what came back, in sentences that are each preceded by ". ".
   *
   * @param hasOwnId whether no different message to the peer had this message's id
   */
  String describe(boolean hasOwnId) {
    String peer = packet.dest();
    String relay = mayBeRelayed ? RELAY_ADVICE.formatted(packet.src()) : "";
    boolean hasId = packet.msgId().isPresent() || packet.hasOddMsgId();
    // The peer may still answer if it has not got the message, or the sender is still waiting.
    boolean isOverdue = isDelivered && resent != NEVER;
    if (back == null && !isOverdue) {
      return "";
    } else if (back == null) {
      return hasId
          ? ". %s did not answer this copy of the first message".formatted(peer)
          : ". These messages have no msg_id, and %s sent nothing back%s".formatted(peer, relay);
    } else if (isReply(back) && hasOwnId) {
      return ". " + peer + " replied to the first with " + back.bodyText() + delay() + relay;
    }
    String meanwhile = ". Meanwhile, %s sent %s %s".formatted(peer, packet.src(), back.bodyText());
    return hasId && isOverdue && !isReply(back) && !isIdResent
        ? ". The test ended without a reply to the first message's msg_id" + meanwhile
        : meanwhile + relay;
  }

  /** Describes a reply that arrived after the next attempt, and still did not end the attempts. */
  private String delay() {
    long nanos = replyArrived - sent;
    boolean isLate = resent < replyArrived && replyArrived < message.last();
    // If the copies share an id, nobody knows which of them a reply belongs to.
    return isLate && !isIdResent && (!mayBeRelayed || nanos >= MIN_LATE_IF_RELAYED)
        ? String.format(
            Locale.ROOT,
            " after %.2f s. Check whether your code ignores replies that arrive this late",
            nanos / 1e9)
        : "";
  }

  /** Ranks how much a message looks like an answer. The peer's own retries look least like one. */
  private int likeness(Packet other) {
    if (other.isReply()) {
      return isReply(other) ? 3 : 2;
    }
    return other.type().equals(packet.type()) ? 0 : 1;
  }

  /** Whether a message's {@code in_reply_to} is this attempt's id. */
  private boolean isReply(Packet other) {
    boolean isOdd = other.oddInReplyTo().isPresent();
    return other.isReply()
        && id.equals(isOdd ? other.tree().get("in_reply_to") : other.inReplyTo());
  }

  private boolean isFromPeer(Packet other) {
    return other.isOn(/* src= */ packet.dest(), /* dest= */ packet.src());
  }

  private boolean isCopy(Packet other) {
    return other.isOn(packet.src(), packet.dest()) && hasSameBody(other);
  }

  private boolean hasSameBody(Packet other) {
    return !other.isReply() && other.fingerprint() == message.body();
  }
}
