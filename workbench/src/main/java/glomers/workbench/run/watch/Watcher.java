package glomers.workbench.run.watch;

import glomers.workbench.message.Packet;
import glomers.workbench.message.SentMessage;

/**
 * Watches a run, and adds what it finds to the findings. {@code Watchers} calls a method for each
 * event; by default, it is ignored. Times are on the loop's clock, in nanoseconds. Confined to the
 * event-loop thread.
 */
public interface Watcher {
  /** Ignores all events. */
  Watcher NONE = new Watcher() {};

  /** A node sent a message to a client or a node. The network gets it afterwards. */
  default void sent(String node, Packet packet) {}

  /**
   * Follows {@link #sent} if the message is to a node.
   *
   * @param sent what is known of equal messages, including this one
   */
  default void sentToNode(String node, Packet packet, SentMessage sent, long now) {}

  /** A node is about to get a message. What it sends next may be its response. */
  default void delivering(Packet packet, long now) {}

  /** A node sent a client a message that answers no request. */
  default void unmatched(Packet answer) {}
}
