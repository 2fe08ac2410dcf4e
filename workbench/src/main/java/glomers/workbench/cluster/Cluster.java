package glomers.workbench.cluster;

import glomers.workbench.finding.FindingListener;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.program.language.Language;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The nodes of one test, as processes or simulated. Confined to the event-loop thread. */
public interface Cluster {

  /**
   * Starts all nodes.
   *
   * @return the endpoint of each node, by its name and in the order of the nodes
   */
  Map<String, Network.Endpoint> start(Listener listener);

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

  /** The exceptions that the program threw, as far as the logs of its nodes have them. */
  default List<LoggedException> exceptions() {
    return List.of();
  }

  /** The races that the program's own detector reported, at most one for each node. */
  default List<LoggedRace> races() {
    return List.of();
  }

  /** What keeps the real Maelstrom waiting at the end; to be called after {@link #stop}. */
  default Optional<LeftRunning> leftRunning() {
    return Optional.empty();
  }

  /** The process of a node; empty if the node is simulated. */
  Optional<NodeProcess> process(String node);

  /** Observes a node that is a process. Confined to the event-loop thread. */
  interface NodeProcess {
    /** Whether the process is running. */
    boolean lives();

    /** Whether it has written the beginning of a line to STDOUT, but not the end. */
    boolean hasUnfinishedLine();

    /**
     * The processor time used so far by it and its descendants, in nanoseconds; 0 if the system
     * does not report it.
     */
    long processorNanos();

    /** For how long they have waited for a processor, likewise. */
    long waitedNanos();

    /** Whether it may wait for input: no if the system says that all of its threads sleep. */
    default boolean awaitsInput() {
      return true;
    }

    /**
     * Whether each of its threads waits, and not for a processor, and it has started no process
     * since this was last asked; no if that is not known.
     */
    default boolean isAsleep() {
      return false;
    }

    /** The command of a process that its program has started and may wait for. */
    default Optional<String> awaitedProcess() {
      return Optional.empty();
    }

    /** Closes its STDIN, to see what it does then. From now on, its end is not a failure. */
    void endInput();

    /**
     * Asks the process to write what its threads do, if programs of its language can. From now on,
     * its output is no message. To be called after {@link #endInput}, or just before it if {@link
     * #endsWithItsThreads}.
     *
     * @return whether it was asked
     */
    default boolean askThreads() {
      return false;
    }

    /**
     * Whether it ends when it is asked what its threads do, and has no buffer that the end of its
     * input could empty; no if that is unknown.
     */
    default boolean endsWithItsThreads() {
      return false;
    }

    /** Where its threads wait in its own code, as a part of a sentence; empty if unknown. */
    default Optional<String> whereThreadsWait() {
      return Optional.empty();
    }

    /** Whether its source shows that it leaves its output in a buffer; no if that is unknown. */
    default boolean neverFlushes() {
      return false;
    }

    /** The language of its program; empty if unknown. */
    default Optional<Language> language() {
      return Optional.empty();
    }

    /** Whether the process has ended and all of its output was read. */
    boolean outputEnded();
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
