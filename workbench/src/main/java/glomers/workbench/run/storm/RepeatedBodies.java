package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The bodies that links carry often, and what the senders got before they sent them. Nothing is
 * kept of deliveries while there are none, as in most runs. Confined to the event-loop thread.
 */
final class RepeatedBodies {
  private final Map<Long, RepeatedBody> bodies = new LinkedHashMap<>(); // by fingerprint
  private final Map<String, Packet> delivered = new LinkedHashMap<>(); // the last one, by node

  void clear() {
    bodies.clear();
  }

  /** Records that a node gets a message. */
  void delivering(Packet packet) {
    if (!bodies.isEmpty()) {
      delivered.put(packet.dest(), packet);
      if (!packet.isReply() && bodies.containsKey(packet.fingerprint())) {
        bodies.get(packet.fingerprint()).deliver(packet.dest());
      }
    }
  }

  /**
   * Records that a link carries a message once more.
   *
   * @param count how often it did so
   */
  RepeatedBody.OnLink sent(Packet packet, SentMessage sent, int count) {
    RepeatedBody.OnLink onLink =
        bodies.computeIfAbsent(sent.body(), first -> new RepeatedBody(packet)).on(sent);
    onLink.sent(packet, count, got(packet.src()));
    return onLink;
  }

  /** The acknowledgement, or the other message, that a link carried most often, if often. */
  Optional<RepeatedBody.OnLink> mostOn(SentMessages.Link link, boolean acknowledgement) {
    return bodies.values().stream()
        .filter(body -> body.isAcknowledgement == acknowledgement)
        .flatMap(body -> body.on(link).stream())
        .max(Comparator.comparingInt(onLink -> onLink.sent));
  }

  /** What a node got last; empty if that was before a link carried a body often. */
  Optional<Packet> got(String node) {
    return Optional.ofNullable(delivered.get(node));
  }

  /** The body that a link carried most often. */
  Optional<RepeatedBody> most() {
    return bodies.values().stream().max(Comparator.comparingInt(body -> body.most().sent));
  }
}
