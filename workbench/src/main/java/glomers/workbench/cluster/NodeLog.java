package glomers.workbench.cluster;

import glomers.common.protocol.Message;
import java.util.List;

/** Receives the log entries of simulated nodes. Confined to the event-loop thread. */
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

  /** A node sent a message while its disk had records that were not synced. */
  default void sendsUnsynced(String node, long now, Message message, List<String> records) {}

  /** Whether it also takes entries of level {@code debug}. */
  default boolean wantsDebug() {
    return false;
  }
}
