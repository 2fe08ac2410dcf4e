package glomers.workbench.run.watch;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import java.util.function.Predicate;

/**
 * Checks the envelopes of the messages that nodes send. As in Maelstrom, the body of a message
 * between nodes can be any JSON object, and its ids mean what the program wants them to mean.
 * Confined to the event-loop thread.
 */
public final class ProtocolMonitor implements Watcher {
  private final Predicate<String> exists;
  private final FindingListener listener;

  /**
   * @param exists whether an address is that of a node, a client or a service
   */
  public ProtocolMonitor(Predicate<String> exists, FindingListener listener) {
    this.exists = exists;
    this.listener = listener;
  }

  @Override
  public void sent(String node, Packet packet) {
    if (packet.oddLine().isPresent()) {
      String text =
          "%s wrote a line that is not a well-formed message (%s). Like Maelstrom, the workbench still accepts the line, and interprets it as %s"
              .formatted(node, packet.oddLine().get(), packet.text());
      listener.add(node, FindingKind.ODD_LINE, text);
    }
    if (packet.furtherKey().isPresent()) {
      String text =
          "%s sent a message with the extra top-level key \"%s\", which Maelstrom rejects: %s. Put all your data in the body"
              .formatted(node, packet.furtherKey().get(), packet.text());
      listener.add(node, FindingKind.UNKNOWN_KEY, text);
    }
    if (!packet.src().equals(node)) {
      sentAsAnother(node, packet);
    }
    if (packet.dest().equals(node) && !packet.isReply()) { // the request is what is wrong
      listener.add(
          node,
          FindingKind.SENDS_TO_ITSELF,
          node
              + " sent itself a message, which the network delays and counts like any other"
              + " message: "
              + packet.text());
    }
  }

  /** Describes a message to an address that nobody has. */
  public static String ofUnknown(String node, String dest, String message) {
    return "%s sent a message to \"%s\", which doesn't exist: %s".formatted(node, dest, message);
  }

  private void sentAsAnother(String node, Packet packet) {
    String src = packet.src();
    String inTheNameOf = node + " sent a message with src set to \"" + src + "\"";
    if (!exists.test(src)) {
      listener.add(
          node, FindingKind.WRONG_SRC, inTheNameOf + ", which doesn't exist: " + packet.text());
      return;
    }
    String cost =
        NodeNames.isClient(src)
            ? " The message appears to be from a client, so it bypasses latency and partitions, and"
                + " is not counted as a message between nodes."
            : "";
    listener.add(
        node,
        FindingKind.SENDS_AS_ANOTHER,
        inTheNameOf
            + ", so any reply goes to that address."
            + cost
            + " The message was "
            + packet.text());
  }
}
