package glomers.workbench.run.watch;

import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Finds nodes that handle nothing while they wait for the answer of another node, so that two of
 * them can wait for each other for ever. The last message of such a node is a request to a node or
 * a service, and no answer came. Confined to the event-loop thread.
 */
public final class WaitingNodes implements Watcher {
  private final Map<String, Packet> asked = new LinkedHashMap<>(); // by node: its last message

  @Override
  public void sent(String node, Packet packet) {
    if (!NodeNames.isClient(packet.dest()) && packet.msgId().isPresent() && !packet.isReply()) {
      asked.put(node, packet);
    } else {
      asked.remove(node);
    }
  }

  @Override
  public void delivering(Packet packet, long now) {
    Packet request = asked.get(packet.dest());
    if (request != null
        && packet.inReplyTo().equals(request.msgId())
        && packet.src().equals(request.dest())) {
      asked.remove(packet.dest());
    }
  }

  /** A node that was started again gets requests from now on. It knows of none before. */
  public void restarted(String node) {
    asked.remove(node);
  }

  /** Says whose answer a silent node waits for; empty if it waits for none. */
  public String words(String node) {
    Map<String, Packet> waiting = new LinkedHashMap<>();
    String next = node;
    while (asked.containsKey(next) && !waiting.containsKey(next)) {
      waiting.put(next, asked.get(next));
      next = asked.get(next).dest();
    }
    if (waiting.isEmpty()) {
      return "";
    }
    if (!waiting.containsKey(next)) {
      return "%s's last message was a request to %s that got no reply: %s."
          .formatted(node, asked.get(node).dest(), asked.get(node).bodyText());
    }
    String who =
        waiting.entrySet().stream()
            .map(entry -> text(entry.getKey(), entry.getValue()))
            .collect(Collectors.joining(". "));
    return who + ". Each request was its sender's last message.";
  }

  private static String text(String node, Packet request) {
    String whose = request.dest().equals(node) ? "its own" : request.dest() + "'s";
    return "%s has not received %s reply to %s".formatted(node, whose, request.bodyText());
  }
}
