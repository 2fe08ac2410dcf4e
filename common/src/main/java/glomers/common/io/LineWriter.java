package glomers.common.io;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;

/**
 * Writes whole lines for any number of threads. It has its own thread, so handlers continue while
 * nobody reads. Otherwise, a script that writes all its requests first would deadlock. Thread-safe.
 */
final class LineWriter {
  private static final int OVERHEAD_BYTES = 64; // a queued line's memory besides its data
  private static final int FLUSH_BYTES = 64 * 1024; // a pipe holds no more

  private final BoundedExecutor executor = new BoundedExecutor("line-writer");
  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
  private final Consumer<IOException> onFailure;
  private OutputStream out;

  /** If a write fails, {@code onFailure} is called once, and all later lines are dropped. */
  LineWriter(OutputStream out, Consumer<IOException> onFailure) {
    this.out = out;
    this.onFailure = onFailure;
  }

  /** Queues a line, given without its newline. Blocks while the queue is full. */
  void write(byte[] line) {
    executor.execute(line.length + OVERHEAD_BYTES, () -> append(line));
  }

  /** Whether a thread is blocked in {@link #write}. */
  boolean isFull() {
    return executor.isFull();
  }

  /** Drops all future lines, and waits until the others are written. */
  void close() throws InterruptedException {
    executor.finish(Long.MAX_VALUE);
    flush(); // the last line may have been left for a successor that was then dropped
  }

  /** Joins queued lines, because a system call for each line could not keep up with a sender. */
  private void append(byte[] line) {
    buffer.writeBytes(line);
    buffer.write('\n');
    if (!executor.hasQueuedTasks() || buffer.size() >= FLUSH_BYTES) {
      flush();
    }
  }

  private void flush() {
    try {
      buffer.writeTo(out);
      out.flush();
    } catch (IOException e) {
      out = OutputStream.nullOutputStream();
      onFailure.accept(e);
    }
    buffer.reset();
  }
}
