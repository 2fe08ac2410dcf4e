package glomers.workbench.cluster;

import glomers.common.node.Environment;
import glomers.common.node.Node;
import glomers.common.protocol.Message;
import glomers.workbench.message.Packet;
import java.util.List;
import java.util.function.Supplier;

/**
 * Receives the log entries of simulated nodes, and can follow what the nodes do. Confined to the
 * event-loop thread.
 */
@FunctionalInterface
public interface NodeLog {
  /** A log that discards everything. */
  NodeLog NONE = (node, now, text) -> {};

  /**
   * A node logged an entry of one or more lines.
   *
   * @param now the time on the loop's clock, in nanoseconds
   */
  void add(String node, long now, String text);

  /** Whether a timer's task is an RPC's timeout. Node wraps every other task. */
  static boolean isTimeout(Runnable task) {
    return task.getClass().getNestHost() != Node.class;
  }

  /** A node sent a message while its disk had records that were not synced. */
  default void sendsUnsynced(String node, long now, Message message, List<String> records) {}

  /** The running node sets a timer, which will fire this much later than its program asked. */
  default void setsTimer(Runnable task, long offsetNanos) {}

  /** The operations wait for the timers' offsets, and begin at this time on the loop's clock. */
  default void waitsUntil(long begin) {}

  /** Whether it also takes entries of level {@code debug}. */
  default boolean wantsDebug() {
    return false;
  }

  /** The library in a node has an entry of level {@code debug}. */
  default void debug(String node, long now, Supplier<String> text) {
    if (wantsDebug()) {
      add(node, now, text.get());
    }
  }

  /** A node is about to start, or to start again. Returns the environment that it gets. */
  default Environment starts(String node, Environment environment) {
    return environment;
  }

  /** Runs the code with which a node handles a message. */
  default void handles(String node, Packet packet, Runnable code) {
    code.run();
  }

  /** Runs the task of a node's timer. */
  default void fires(String node, Runnable task) {
    task.run();
  }

  /** The running node does something with its disk. The words follow the node's name. */
  default void usesDisk(Supplier<String> words) {}

  /** A node has crashed. */
  default void crashed(String node, long now) {
    add(node, now, "(crashed)");
  }

  /** A node that crashed is started again. */
  default void restarted(String node, long now) {
    add(node, now, "(started again)");
  }

  /** Reports a node's blocking call, while that call is still on the stack. */
  default void blocked(String node) {}
}
