package glomers.workbench.learn;

import glomers.workbench.journal.Journal;
import glomers.workbench.message.Packet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;

/**
 * Lets runs take turns to start their nodes. A JVM may need a second of processor time to start, so
 * dozens at once would miss their timeouts, and delay the nodes that already run. Thread-safe.
 */
final class StartGate {
  private static final int NODES_PER_PROCESSOR = 3;
  private static final int ENOUGH_FOR_ALL = 10_000;

  private final int limit;
  private final Semaphore places;

  /** A gate that lets this many nodes be between their start and their {@code init_ok}. */
  StartGate(int limit) {
    this.limit = limit;
    places = new Semaphore(limit, true); // fair, so that small runs don't overtake a large one
  }

  static StartGate forThisMachine() {
    return new StartGate(NODES_PER_PROCESSOR * Runtime.getRuntime().availableProcessors());
  }

  /** Waits until a run's nodes may start. A run that is larger than the limit starts alone. */
  Turn await(List<String> nodes) throws InterruptedException {
    int needed = Math.min(nodes.size(), limit);
    places.acquire(needed);
    return new Turn(nodes, needed);
  }

  /** A turn that waits for no other run, and that no other run waits for. */
  Turn bypass() {
    return new Turn(List.of(), 0);
  }

  /**
   * Ends when all its nodes have answered {@code init}, or when it is closed. Confined to the
   * thread of its run.
   */
  final class Turn implements Journal, AutoCloseable {
    private final Set<String> starting;
    private int taken;

    private Turn(List<String> nodes, int taken) {
      starting = new HashSet<>(nodes);
      this.taken = taken;
    }

    @Override
    public void add(Entry entry) {
      Packet packet = entry.packet();
      if (packet.type().equals("init_ok") && starting.remove(packet.src()) && starting.isEmpty()) {
        close();
      }
    }

    /**
     * Opens the gate for good if a node has not answered even in its turn. Otherwise one silent run
     * after another would hold the gate until its timeout.
     */
    void runEnded() {
      if (!starting.isEmpty()) {
        places.release(ENOUGH_FOR_ALL);
      }
    }

    @Override
    public void close() {
      places.release(taken);
      taken = 0;
    }
  }
}
