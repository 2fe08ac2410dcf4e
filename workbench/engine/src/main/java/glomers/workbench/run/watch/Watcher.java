package glomers.workbench.run.watch;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;

/**
 * Observes the messages of a run and reports findings. {@code Watchers} calls one method per event;
 * the default implementations do nothing. Times are in nanoseconds on the event loop's clock.
 * Confined to the event-loop thread.
 */
public interface Watcher {
  /** Ignores all events. */
  Watcher NONE = new Watcher() {};

  /** Called when a node sends a message, before the message enters the network. */
  default void sent(String node, Packet packet) {}

  /**
   * Called after {@link #sent} if the destination is a node.
   *
   * @param sent when and how often this body has been sent on this link, including this message
   */
  default void sentToNode(String node, Packet packet, SentMessage sent, long now) {}

  /** Called just before a message is delivered to a node, and thus before any response to it. */
  default void delivering(Packet packet, long now) {}

  /** Called when a node has sent a client a message that matches no request. */
  default void unmatched(Packet answer) {}
}
