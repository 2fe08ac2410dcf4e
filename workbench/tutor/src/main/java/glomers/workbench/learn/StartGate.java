package glomers.workbench.learn;

import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Limits how many nodes start at once, by making runs take turns. A JVM may need a second of
 * processor time to start, so dozens starting together would time out, and delay the nodes that are
 * already running. Thread-safe.
 *
 * <p>A run's clock starts with its turn. The first three steps don't wait for a turn, and neither
 * does a node that restarts after a crash.
 */
final class StartGate {
  private static final int NODES_PER_PROCESSOR = 3;
  private static final int ENOUGH_FOR_ALL = 10_000;

  private final int limit;
  private final Semaphore permits;

  /**
   * Creates a gate that lets up to {@code limit} nodes start at once. A node counts as starting
   * until every node of its run has sent {@code init_ok}.
   */
  StartGate(int limit) {
    this.limit = limit;
    permits = new Semaphore(limit, true); // Fair, so that small runs don't overtake a large one.
  }

  static StartGate forThisMachine() {
    return new StartGate(NODES_PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  }

  /** Waits until a run's nodes may start. A run with more nodes than the limit starts alone. */
  Turn await(List<String> nodes) throws InterruptedException {
    int needed = Math.min(nodes.size(), limit);
    permits.acquire(needed);
    return new Turn(nodes, needed);
  }

  /** Returns a turn immediately. Its nodes don't count towards the limit. */
  Turn bypass() {
    return new Turn(List.of(), 0);
  }

  /**
   * A run's permission to start its nodes. The turn ends when all of them have replied to {@code
   * init}, or when it is closed. Confined to the run's thread.
   */
  final class Turn implements Journal, AutoCloseable {
    private final Set<String> starting;
    private int heldPermits;

    private Turn(List<String> nodes, int heldPermits) {
      starting = new HashSet<>(nodes);
      this.heldPermits = heldPermits;
    }

    @Override
    public void add(Entry entry) {
      Packet packet = entry.packet();
      if (packet.type().equals("init_ok") && starting.remove(packet.src()) && starting.isEmpty()) {
        close();
      }
    }

    /**
     * Lifts the limit for all remaining runs if a node never replied to {@code init}. This keeps
     * the runs of an unresponsive program from waiting for each other's timeouts.
     */
    void runEnded() {
      if (!starting.isEmpty()) {
        permits.release(ENOUGH_FOR_ALL);
      }
    }

    @Override
    public void close() {
      permits.release(heldPermits);
      heldPermits = 0;
    }
  }
}
