package glomers.workbench.run.storm;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;
import glomers.workbench.message.SentMessages;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks message bodies that are sent many times over a link. Also tracks the last message that
 * each node received, which may have triggered a repetition. Deliveries are recorded only while a
 * body is being tracked, which in most runs never happens. Confined to the event-loop thread.
 */
final class RepeatedBodies {
  private final Map<Long, RepeatedBody> byFingerprint = new LinkedHashMap<>();
  private final Map<String, Packet> lastDeliveredByNode = new LinkedHashMap<>();

  void clear() {
    byFingerprint.clear();
  }

  /** Records the delivery of a message, if any repeated body is being tracked. */
  void delivering(Packet packet) {
    if (!byFingerprint.isEmpty()) {
      lastDeliveredByNode.put(packet.dest(), packet);
      if (!packet.isReply() && byFingerprint.containsKey(packet.fingerprint())) {
        byFingerprint.get(packet.fingerprint()).deliver(packet.dest());
      }
    }
  }

  /**
   * Records that a message body was sent again, and returns the body's statistics for that link.
   *
   * @param count how many times the link has carried the body in the current time window
   */
  RepeatedBody.OnLink sent(Packet packet, SentMessage sent, int count) {
    RepeatedBody.OnLink onLink =
        byFingerprint.computeIfAbsent(sent.body(), first -> new RepeatedBody(packet)).on(sent);
    onLink.sent(packet, count, got(packet.src()));
    return onLink;
  }

  /**
   * Returns the most repeated body on {@code link}, if any.
   *
   * @param acknowledgement true to consider only acknowledgements, false to exclude them
   */
  Optional<RepeatedBody.OnLink> mostOn(SentMessages.Link link, boolean acknowledgement) {
    return byFingerprint.values().stream()
        .filter(body -> body.isAcknowledgement == acknowledgement)
        .flatMap(body -> body.on(link).stream())
        .max(Comparator.comparingInt(onLink -> onLink.sent));
  }

  /**
   * Returns the last message delivered to {@code node} while repeated bodies were being tracked, if
   * any.
   */
  Optional<Packet> got(String node) {
    return Optional.ofNullable(lastDeliveredByNode.get(node));
  }

  /** Returns the body with the most repetitions on any single link. */
  Optional<RepeatedBody> most() {
    return byFingerprint.values().stream().max(Comparator.comparingInt(body -> body.most().sent));
  }
}
