package glomers.workbench.cluster.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** A byte queue backed by a temporary file, for data too large for memory. Not thread-safe. */
final class FileQueue implements AutoCloseable {
  private FileChannel file; // null if the queue is empty
  private long head; // the file offset of the oldest byte
  private long tail;

  long size() {
    return tail - head;
  }

  /** Appends bytes to the queue. If the write fails, the queue is unchanged. */
  void add(byte[] bytes) throws IOException {
    if (file == null) {
      file =
          FileChannel.open(
              Files.createTempFile("glomers-input", ""),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    }
    ByteBuffer left = ByteBuffer.wrap(bytes);
    while (left.hasRemaining()) {
      file.write(left, tail + left.position());
    }
    tail += bytes.length;
  }

  /** Moves up to {@code maxBytes} bytes from the head of the queue to {@code out}. */
  void moveTo(ByteArrayOutputStream out, int maxBytes) throws IOException {
    ByteBuffer oldest = ByteBuffer.allocate((int) Math.min(maxBytes, size()));
    while (oldest.hasRemaining()) {
      file.read(oldest, head + oldest.position());
    }
    out.write(oldest.array(), 0, oldest.capacity());
    head += oldest.capacity();
    if (head == tail) {
      close();
    }
  }

  /** Discards all bytes and deletes the file. The queue remains usable. */
  @Override
  public void close() throws IOException {
    head = 0;
    tail = 0;
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
