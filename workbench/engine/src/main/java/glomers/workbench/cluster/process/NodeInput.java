package glomers.workbench.cluster.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * A queue of lines before the STDIN of one node. What memory has no room for waits in a file, as
 * long as the node reads: Maelstrom's queues have no limit. Thread-safe; only one thread at a time
 * may call {@link #write}.
 */
final class NodeInput {
  /** How many bytes are written at once: as many as a pipe holds. */
  private static final int PIPE_BYTES = 64 * 1024;

  /** How many times the capacity may wait, most of it in a file. */
  private static final long MOST_WAITING = 16;

  /** A node that has taken nothing for so long does not read. */
  private static final long READS_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final OutputStream stdin;
  private final int capacityBytes;
  private ByteArrayOutputStream queued = new ByteArrayOutputStream(); // guarded by this
  private final FileQueue later = new FileQueue(); // what comes after queued; guarded by this
  private int beingWritten; // in bytes; guarded by this
  private volatile long lastTaken = System.nanoTime() - READS_NANOS; // when the node took something
  private volatile boolean failed;

  /**
   * @param capacityBytes how much waits in memory; one line may exceed it
   */
  NodeInput(OutputStream stdin, int capacityBytes) {
    this.stdin = stdin;
    this.capacityBytes = capacityBytes;
  }

  /**
   * Queues a line, given without its newline. Drops it if too much waits, if the node does not read
   * what waits, or if it has closed its STDIN.
   */
  synchronized Offer offer(byte[] line) {
    long waiting = waiting();
    if (failed) {
      return Offer.DROPPED;
    }
    if (waiting > capacityBytes || later.size() > 0) {
      return waiting <= MOST_WAITING * capacityBytes && reads() && addToFile(line)
          ? Offer.QUEUED
          : Offer.DROPPED;
    }
    queued.write(line, 0, line.length);
    queued.write('\n');
    return waiting == 0 ? Offer.FIRST : Offer.QUEUED;
  }

  /** What became of a line: the first one of a queue needs a thread that writes it. */
  enum Offer {
    FIRST,
    QUEUED,
    DROPPED
  }

  /** How many bytes wait, or are being written. */
  synchronized long waiting() {
    return queued.size() + beingWritten + later.size();
  }

  private boolean reads() {
    return System.nanoTime() - lastTaken < READS_NANOS;
  }

  private boolean addToFile(byte[] line) {
    byte[] withNewline = Arrays.copyOf(line, line.length + 1);
    withNewline[line.length] = '\n';
    try {
      later.add(withNewline);
      return true;
    } catch (IOException e) {
      return false; // the disk is full
    }
  }

  /**
   * Writes the lines that are in memory now. Blocks while the node does not read.
   *
   * @return whether there are more lines by now
   */
  boolean write() {
    byte[] lines;
    synchronized (this) {
      lines = queued.toByteArray();
      queued = new ByteArrayOutputStream();
      beingWritten = lines.length;
    }
    try {
      for (int done = 0; done < lines.length; done += PIPE_BYTES) { // to see whether it reads
        stdin.write(lines, done, Math.min(PIPE_BYTES, lines.length - done));
        stdin.flush();
        lastTaken = System.nanoTime();
      }
    } catch (IOException e) {
      failed = true; // ProcessNode notices whether the node died
    }
    synchronized (this) {
      beingWritten = 0;
      refill();
      notifyAll();
      return queued.size() > 0;
    }
  }

  /** Moves lines from the file to memory, after those that are there. */
  private void refill() {
    try {
      if (failed) {
        queued.reset();
        later.close();
      } else if (later.size() > 0 && queued.size() < capacityBytes) {
        later.moveTo(queued, capacityBytes - queued.size());
      }
    } catch (IOException e) {
      failed = true;
    }
  }

  /** Whether a write has failed, as it does when the node has closed its STDIN. */
  boolean failed() {
    return failed;
  }

  /** Waits until the queue is empty, at most until the timeout. */
  synchronized void awaitWritten(long timeoutMillis) throws InterruptedException {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    long left = timeoutMillis;
    while (!failed && waiting() > 0 && left > 0) {
      wait(left);
      left = TimeUnit.NANOSECONDS.toMillis(end - System.nanoTime());
    }
  }
}
