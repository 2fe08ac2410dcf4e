package glomers.workbench.cluster;

import glomers.workbench.concurrent.NodeThreads;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The nodes of one test, as processes or simulated. Confined to the event-loop thread. */
public interface Cluster {

  /**
   * Starts all nodes.
   *
   * @return the endpoint of each node, by its name and in the order of the nodes
   */
  Map<String, Network.Endpoint> start(Listener listener);

  /** Called when all nodes are set up. Runs {@code operations} as soon as the clients may begin. */
  default void afterSetup(Runnable operations) {
    operations.run();
  }

  /** Stops all nodes at once. Idempotent. */
  void stop();

  /** Pauses a node. */
  void pause(String node);

  /** Resumes a paused node. */
  void resume(String node);

  /**
   * Does something when a handler of a node has come to this output: a message, or a sync of its
   * disk. If the node crashes then, the output does not take place, or only in part.
   */
  default void atOutput(String node, int output, Runnable action) {
    action.run(); // a process can't be stopped in the middle of a handler
  }

  /**
   * Lets a node crash: what it has in memory is lost.
   *
   * @return what it had stored and not synced, which is lost, too; empty if that is not known
   */
  default List<String> crash(String node) {
    throw new UnsupportedOperationException();
  }

  /**
   * Starts a node again that has crashed.
   *
   * @param whenStarted gets its new endpoint; not called if the node can't be started
   */
  default void restart(String node, Consumer<Network.Endpoint> whenStarted) {
    throw new UnsupportedOperationException();
  }

  /** Describes the last output of a node. It may show why the node does not answer. */
  String lastWords(String node);

  /** Returns the threads of a simulated node; empty for a process. */
  default Optional<NodeThreads> threads(String node) {
    return Optional.empty();
  }

  /** The exceptions that the program threw, as far as the logs of its nodes have them. */
  default List<LoggedException> exceptions() {
    return List.of();
  }

  /** The races that the program's own detector reported, at most one for each node. */
  default List<Finding> races() {
    return List.of();
  }

  /** What keeps the real Maelstrom waiting at the end; to be called after {@link #stop}. */
  default Optional<Finding> leftRunning() {
    return Optional.empty();
  }

  /**
   * Returns a finding if a node's process has died. The listener hears of a death only after the
   * node's last output, and the test may be over by then. Called after {@link #stop}.
   */
  default Optional<Finding> death() {
    return Optional.empty();
  }

  /**
   * Examines why nodes are silent, which ends the test: from now on, the listener hears nothing of
   * the nodes. Only processes can be examined.
   *
   * @param nodes each with a sentence about the reply that it may wait for, or an empty one
   * @param wasDue whether a message to a client is one of the missing replies
   * @param whenDone gets what was found, by node
   */
  default void examine(
      Map<String, String> nodes,
      Predicate<Packet> wasDue,
      Consumer<Map<String, Silence>> whenDone) {
    whenDone.accept(Map.of());
  }

  /** Receives what nodes send, and findings about them. Confined to the event-loop thread. */
  interface Listener extends FindingListener {
    /**
     * A node sent a message.
     *
     * @param time when, on the loop's clock, in nanoseconds
     */
    void sent(String node, Packet packet, long time);
  }
}
