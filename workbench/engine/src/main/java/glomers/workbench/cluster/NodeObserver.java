package glomers.workbench.cluster;

import glomers.common.node.Environment.Timer;
import glomers.common.node.LogEntry;
import glomers.common.protocol.Message;
import glomers.workbench.concurrent.ThreadObserver;
import glomers.workbench.message.Packet;
import java.util.List;

/**
 * Follows what simulated nodes do. A method that names no node is about the one whose code is
 * running. Confined to the event-loop thread.
 */
public interface NodeObserver extends ThreadObserver {
  /** An observer that ignores everything. */
  NodeObserver NONE = new NodeObserver() {};

  /** Runs the code with which a node starts, or starts again. */
  default void starts(String node, Runnable code) {
    code.run();
  }

  /** Runs the code with which a node handles a message. */
  default void handles(String node, Packet packet, Runnable code) {
    code.run();
  }

  /** Runs the code with which a node runs a timer's task. */
  default void fires(String node, Runnable task, Runnable code) {
    code.run();
  }

  /**
   * The node has set a timer. Returns the handle that its code gets.
   *
   * @param offsetNanos how much later than its delay the timer will fire
   */
  default Timer setsTimer(Timer timer, Runnable task, long delayNanos, long offsetNanos) {
    return timer;
  }

  /** A node sends a message while its disk has records that are not synced. */
  default void sendsUnsynced(String node, long now, Message message, List<String> records) {}

  default void readsDisk(List<String> records) {}

  default void appends(String record) {}

  default void syncs() {}

  /** A program logs or prints one or more lines. */
  default void logs(String node, String text) {}

  /** The library in a node logs an entry that reports no exception. */
  default void reports(String node, LogEntry entry) {
    logs(node, entry.text());
  }

  /** The library in a node has an entry of level {@code debug}. */
  default void debug(String node, LogEntry entry) {}

  /**
   * The library has caught an exception that the program threw.
   *
   * @param reason the first line of the exception's message
   */
  default void threw(LoggedException thrown, String reason) {}

  /** Reports a node's blocking call, while that call is still on the stack. */
  default void blocked(String node) {}

  default void crashed(String node) {}
}
