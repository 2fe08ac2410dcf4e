package glomers.workbench.run.watch;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The nodes whose output is not read any more. A message to a client that was closed ends the
 * thread with which Maelstrom reads the output of its sender. Maelstrom closes a client when it has
 * the answer to {@code init}; and after an operation of unknown outcome, when the next one begins.
 * Confined to the event-loop thread.
 */
public final class SilencedNodes implements Watcher {
  private final FindingListener listener;
  private final Set<String> nodes = new LinkedHashSet<>();
  private final Map<String, Long> resumed = new LinkedHashMap<>(); // by node
  private final Map<String, Delivery> requests = new LinkedHashMap<>(); // the last of each client
  private final long timeoutNanos;

  /**
   * @param timeoutNanos how long clients wait for a reply, in nanoseconds
   */
  public SilencedNodes(long timeoutNanos, FindingListener listener) {
    this.timeoutNanos = timeoutNanos;
    this.listener = listener;
  }

  /** How long clients wait for a reply, in nanoseconds. */
  long timeoutNanos() {
    return timeoutNanos;
  }

  public boolean contains(String node) {
    return nodes.contains(node);
  }

  public boolean isEmpty() {
    return nodes.isEmpty();
  }

  /** A node goes on after a pause, which made it late, or is started again after a crash. */
  public void resumed(String node, long now) {
    resumed.put(node, now);
  }

  /** A node can't answer a request before it gets it. */
  @Override
  public void delivering(Packet packet, long now) {
    if (NodeNames.isClient(packet.src())) {
      requests.merge(
          packet.src(),
          new Delivery(packet.msgId(), now),
          (last, next) -> last.msgId.equals(next.msgId) ? last : next); // the same: forwarded
    }
  }

  /** Since when a node could answer a request: it had got it, and was not paused. */
  long since(Packet request, String node, long sent) {
    Delivery delivery = requests.get(request.src());
    long got = delivery == null ? sent : delivery.time;
    return Math.max(got, resumed.getOrDefault(node, got));
  }

  /** A node answered the request of a client that had given up and was closed. */
  void answeredLate(Packet request, String node, long sent, long now) {
    if (now - since(request, node, sent) > timeoutNanos) {
      silence(
          node,
          FindingKind.SILENCED,
          String.format(
              Locale.ROOT,
              "%s answered the request %s after %.1f s, but client %s had already timed out and disconnected",
              node,
              request.bodyText(),
              (now - sent) / 1e9,
              request.src()));
    }
  }

  /** A node sent a client that was closed a message that is not the first answer to a request. */
  void wroteTo(Packet message) {
    silence(
        message.src(),
        FindingKind.SILENCED,
        ofGoneClient(message.src(), message.dest(), message.text()));
  }

  /** A node sent a second {@code init_ok}, to the client that the first one had closed. */
  void answeredInitAgain(Packet reply) {
    silence(
        reply.src(),
        FindingKind.SECOND_INIT_OK,
        reply.src() + " answered init twice: " + reply.text());
  }

  /** Describes a message to a client that was closed. */
  public static String ofGoneClient(String node, String client, String message) {
    return "%s sent a message to %s, which was not connected: %s".formatted(node, client, message);
  }

  private void silence(String node, FindingKind kind, String why) {
    if (nodes.add(node)) {
      listener.add(
          node,
          kind,
          why
              + ". Like Maelstrom, the workbench then ignores all further messages from "
              + node
              + ". Answer each request right away, and only once");
    }
  }

  private record Delivery(OptionalLong msgId, long time) {}
}
