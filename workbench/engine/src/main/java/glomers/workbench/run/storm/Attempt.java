package glomers.workbench.run.storm;

import glomers.workbench.message.Answer;
import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * One transmission of a message that a node keeps repeating, and what the receiving peer sent back
 * afterwards. Times are in nanoseconds. Confined to the event-loop thread.
 */
final class Attempt {
  private static final long NEVER = Long.MAX_VALUE;

  /** A reply that takes longer has probably missed a timeout, even if no retry overtook it. */
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final String RELAY_ADVICE =
      ". %s also received the repeated message itself, so check whether a node passes on a value that it already had";

  final Packet packet;
  final SentMessage message;
  private final Object id;
  private final long sent;
  private long resent = NEVER;
  private long replyArrived = NEVER;
  private long delivered = NEVER;
  private boolean isIdResent;
  // The nodes from which the sender has since received the same body, and those it has sent it to.
  private final Set<String> sources = new LinkedHashSet<>();
  private final Set<String> targets = new LinkedHashSet<>();
  private Packet back; // the peer's message that looks most like an answer; null if it sent none
  private Answer rank = Answer.SAME_TYPE; // of that message

  /** Follows the transmission that has just been recorded in {@code message}. */
  Attempt(Packet packet, SentMessage message) {
    this.packet = packet;
    this.message = message;
    id = packet.anyMsgId();
    sent = message.last();
  }

  /** Records a message that is sent by or to this attempt's sender. */
  void sent(Packet other, long now) {
    if (other.src().equals(packet.src()) && hasSameBody(other)) {
      targets.add(other.dest());
    }
    if (isCopy(other) && now > sent) {
      resent = Math.min(resent, now);
      isIdResent |= id.equals(other.anyMsgId());
    } else if (isFromPeer(other) && delivered != NEVER && rank.mayYieldTo(other)) {
      Answer next = Answer.of(packet, other, now == delivered);
      if (back == null || next.isAbove(rank)) {
        back = other;
        rank = next;
      }
    }
  }

  /** Records the arrival of a message from or to this attempt's sender. */
  void arrived(Packet other, long now) {
    if (isCopy(other) && id.equals(other.anyMsgId())) {
      delivered = Math.min(delivered, now);
    }
    if (other.dest().equals(packet.src()) && hasSameBody(other)) {
      sources.add(other.src());
    }
    if (isFromPeer(other) && other.isReplyTo(packet)) {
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
    // The peer may still answer if it has not got the message, or the sender is still waiting.
    boolean isOverdue = delivered != NEVER && resent != NEVER;
    if (back == null && !isOverdue) {
      return "";
    } else if (back == null) {
      return packet.hasMsgId()
          ? ". %s did not answer this copy of the first message".formatted(peer)
          : ". These messages have no msg_id, and %s sent nothing back".formatted(peer)
              + causes("");
    } else if (rank == Answer.REPLY && hasOwnId) {
      return ". " + peer + " replied to the first with " + back.bodyText() + adviceOnReply();
    }
    String meanwhile = ". Meanwhile, %s sent %s %s".formatted(peer, packet.src(), back.bodyText());
    return packet.hasMsgId() && isOverdue && rank != Answer.REPLY && !isIdResent
        ? ". The test ended without a reply to the first message's msg_id" + meanwhile
        : meanwhile + causes(rank.isAbove(Answer.ECHO) && mayBeRelayed() ? "this answer" : "");
  }

  /** A reply is late if it was slow or followed the next attempt, and did not end the attempts. */
  private String adviceOnReply() {
    // If the copies share an id, nobody knows which of them a reply belongs to.
    boolean isLate =
        (resent < replyArrived || isSlow()) && replyArrived < message.last() && !isIdResent;
    return isLate
        ? String.format(Locale.ROOT, " after %.2f s", (replyArrived - sent) / 1e9)
            + causes("replies that arrive this late")
        : causes(mayBeRelayed() ? "this reply" : "");
  }

  private boolean isSlow() {
    return replyArrived != NEVER && replyArrived - sent > SLOW_NANOS && !isIdResent;
  }

  /**
   * Whether the sender received the body that it repeats. Slow replies make both ends of a link
   * retry, so then only a copy from another direction suggests a relay.
   */
  private boolean mayBeRelayed() {
    return isSlow() ? !targets.containsAll(sources) : !sources.isEmpty();
  }

  /**
   * Names the possible causes. The records can't tell a retry from a copy that the sender relayed.
   *
   * @param ignored what the sender may have ignored; empty if nothing suggests that
   */
  private String causes(String ignored) {
    return (ignored.isEmpty() ? "" : ". Check whether your code ignores " + ignored)
        + (mayBeRelayed() ? RELAY_ADVICE.formatted(packet.src()) : "");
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
