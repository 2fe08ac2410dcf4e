package glomers.common.node;

import glomers.common.protocol.Message;
import java.time.Duration;
import java.util.random.RandomGenerator;

/**
 * A node's only access to what is outside it: messages, timers, a clock, randomness and a log. A
 * node uses nothing else, so the same compiled node runs under Maelstrom and in a simulation.
 *
 * <p>In the other direction, the environment calls {@link NodeRuntime#receive}. It may call it, and
 * run the tasks of {@link #runLater}, on several threads at once. Then it must be thread-safe.
 */
public interface Environment {

  /**
   * Sends a message as it is now: the program may later change a list that its record refers to.
   * Does not wait for the delivery. The message may be delayed or lost.
   */
  void send(Message message);

  /**
   * Runs the task once, when the delay has passed: from 0 to {@code Long.MAX_VALUE} nanoseconds,
   * which {@link Node} ensures. If it ends beyond the range of the clock, the task never runs.
   */
  Timer runLater(Duration delay, Runnable task);

  /** The time since an arbitrary origin, in nanoseconds. It never decreases. */
  long nanoTime();

  /** The only source of randomness that a node may use. */
  RandomGenerator random();

  /** Writes one or more lines to the node's log. */
  void log(String text);

  /** Receives an entry that belongs in the node's log. */
  default void report(LogEntry entry) {
    log(entry.text());
  }

  /** Receives an entry that belongs in the log only if its level is {@code debug}. */
  default void debug(LogEntry entry) {}

  /** The lines that were stored before the node was started. Called once at most. */
  default String stored() {
    return "";
  }

  /** Stores a line. Until {@link #sync} has returned, a crash may lose it. */
  default void store(String line) {}

  /** Returns when no crash can lose what was stored. */
  default void sync() {}

  /** The greatest id that an RPC may have had before the node was started. Called once. */
  default long lastRpc() {
    return 0;
  }

  /** A scheduled task, which can be cancelled until it starts. */
  interface Timer {
    void cancel();
  }

  /** The task that fails an RPC if no reply has arrived. It is set before the request is sent. */
  interface Timeout extends Runnable {
    /** The request's destination. */
    String dest();

    /** The request's {@code msg_id}. */
    long msgId();
  }
}
