package glomers.common.io;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/**
 * Writes whole lines from any number of threads. Thread-safe.
 *
 * <p>Lines gather in a buffer. One thread writes and flushes the whole buffer at once. So it writes
 * a message of an idle node immediately, and messages of a busy node together: there is no flush
 * per message, and no timer.
 */
final class LineWriter {
  /** Capacity of the buffer; one line may exceed it. As much again may be on its way. */
  private static final int CAPACITY_BYTES = 8 << 20;

  private final OutputStream out;
  private final Consumer<IOException> onFailure;
  private final Thread thread = new Thread(this::writeUntilClosed, "line-writer");
  private final ReentrantLock lock; // guards the buffer and closed
  private final Condition changed;
  private final Set<Thread> waitingForRoom = ConcurrentHashMap.newKeySet();
  private ByteArrayOutputStream buffer = new ByteArrayOutputStream();
  private boolean closed;

  /**
   * @param onFailure called once, by the writing thread, if the stream can't be written
   */
  LineWriter(OutputStream out, Consumer<IOException> onFailure) {
    this(out, onFailure, new ReentrantLock());
  }

  /** With a lock of a test. */
  LineWriter(OutputStream out, Consumer<IOException> onFailure, ReentrantLock lock) {
    this.out = out;
    this.onFailure = onFailure;
    this.lock = lock;
    this.changed = lock.newCondition();
    thread.setDaemon(true);
    thread.start();
  }

  /**
   * Queues a line, given without its newline. Blocks while the buffer is full. After a failure or
   * {@link #close}, lines are dropped.
   */
  void write(byte[] line) {
    lock.lock();
    try {
      while (buffer.size() > CAPACITY_BYTES && !closed) {
        waitingForRoom.add(Thread.currentThread());
        changed.awaitUninterruptibly();
        waitingForRoom.remove(Thread.currentThread());
      }
      if (!closed) {
        buffer.write(line, 0, line.length);
        buffer.write('\n');
        changed.signalAll();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Whether {@code sender} is blocked in {@link #write} because the buffer is full. */
  boolean isWaitingForRoom(Thread sender) {
    return waitingForRoom.contains(sender);
  }

  /** Accepts no more lines, and waits until the buffer is written or the stream fails. */
  void close() throws InterruptedException {
    stopAccepting();
    thread.join();
  }

  private void stopAccepting() {
    lock.lock();
    closed = true;
    changed.signalAll();
    lock.unlock();
  }

  private void writeUntilClosed() {
    try {
      for (ByteArrayOutputStream lines = take(); lines.size() > 0; lines = take()) {
        lines.writeTo(out);
        out.flush();
      }
    } catch (IOException e) {
      stopAccepting();
      onFailure.accept(e);
    }
  }

  /** Waits for lines, and takes them all; none at the end. */
  private ByteArrayOutputStream take() {
    lock.lock();
    try {
      while (buffer.size() == 0 && !closed) {
        changed.awaitUninterruptibly();
      }
      ByteArrayOutputStream lines = buffer;
      buffer = new ByteArrayOutputStream();
      changed.signalAll(); // there is room
      return lines;
    } finally {
      lock.unlock();
    }
  }
}
