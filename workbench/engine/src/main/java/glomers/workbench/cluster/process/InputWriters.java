package glomers.workbench.cluster.process;

import glomers.workbench.loop.EventLoop;
import glomers.workbench.machine.Daemon;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.concurrent.TimeUnit;

/**
 * The threads that write to the STDIN of all nodes. Usually there is one, because waking a thread
 * for each node would cost more than writing the lines. If a node does not read, its pipe fills up
 * and blocks the thread. Then another thread writes for the other nodes. Confined to the event-loop
 * thread, except {@link #close}, which any thread may call.
 */
final class InputWriters implements AutoCloseable {
  /** A thread that has been busy with one node for this time may be blocked. */
  private static final long BLOCKED_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

  private final EventLoop loop;
  private int minimumBytes;
  private boolean wakesAtEndOfTurn;
  private boolean looksAgain;
  private final Queue<NodeInput> ready = new ArrayDeque<>(); // guarded by this, as all fields below
  private int idleThreads;
  private long lastTaken = System.nanoTime() - BLOCKED_NANOS; // when a thread last took an input
  private boolean closed;

  InputWriters(EventLoop loop) {
    this.loop = loop;
  }

  /** Makes shorter lines as long as this, from now on. */
  void lengthen(int bytes) {
    minimumBytes = bytes;
  }

  /** The same JSON object with blanks after its first brace. */
  private byte[] lengthened(byte[] line) {
    byte[] longer = new byte[minimumBytes];
    Arrays.fill(longer, (byte) ' ');
    longer[0] = line[0];
    System.arraycopy(line, 1, longer, minimumBytes - line.length + 1, line.length - 1);
    return longer;
  }

  /**
   * Queues a line, which is written after this turn of the loop.
   *
   * @return whether there was room for it
   */
  boolean offer(NodeInput input, byte[] line) {
    NodeInput.Offer offer = input.offer(line.length < minimumBytes ? lengthened(line) : line);
    if (offer == NodeInput.Offer.FIRST) {
      synchronized (this) {
        ready.add(input);
      }
      if (!wakesAtEndOfTurn) {
        wakesAtEndOfTurn = true;
        loop.atEndOfTurn(this::wake);
      }
    }
    return offer != NodeInput.Offer.DROPPED;
  }

  /** Ends the threads, except those that a node blocks: they end with the node. */
  @Override
  public synchronized void close() {
    closed = true;
    notifyAll();
  }

  private void wake() {
    wakesAtEndOfTurn = false;
    if (wakeThread() && !looksAgain) {
      looksAgain = true; // a node may block the thread while lines for others wait
      loop.after(BLOCKED_NANOS, this::lookAgain);
    }
  }

  private void lookAgain() {
    looksAgain = false;
    wake();
  }

  /** Wakes an idle thread. If all are blocked, starts another. Returns whether lines wait. */
  private synchronized boolean wakeThread() {
    if (ready.isEmpty()) {
      return false;
    }
    long now = System.nanoTime();
    if (idleThreads > 0) {
      notify();
    } else if (now - lastTaken >= BLOCKED_NANOS) {
      lastTaken = now;
      Daemon.start("stdin-writer", this::writeUntilClosed);
    }
    return true;
  }

  private void writeUntilClosed() throws InterruptedException {
    for (NodeInput input = take(); input != null; input = take()) {
      if (input.write()) {
        synchronized (this) {
          ready.add(input);
        }
      }
    }
  }

  /** Waits for an input that has lines; null after {@link #close}. */
  private synchronized NodeInput take() throws InterruptedException {
    while (ready.isEmpty() && !closed) {
      idleThreads++;
      try {
        wait();
      } finally {
        idleThreads--;
      }
    }
    lastTaken = System.nanoTime();
    return closed ? null : ready.poll();
  }
}
