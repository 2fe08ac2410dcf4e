package glomers.workbench.cluster.process;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** A queue of bytes that are too many for memory, in a temporary file. Not thread-safe. */
final class FileQueue implements AutoCloseable {
  private FileChannel file; // null if the queue is empty
  private long first; // where the oldest byte is
  private long end;

  /** The number of bytes in the queue. */
  long size() {
    return end - first;
  }

  /** Adds bytes. If that fails, the queue is as it was. */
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
      file.write(left, end + left.position());
    }
    end += bytes.length;
  }

  /** Moves the oldest bytes to a stream. */
  void moveTo(ByteArrayOutputStream out, int most) throws IOException {
    ByteBuffer oldest = ByteBuffer.allocate((int) Math.min(most, size()));
    while (oldest.hasRemaining()) {
      file.read(oldest, first + oldest.position());
    }
    out.write(oldest.array(), 0, oldest.capacity());
    first += oldest.capacity();
    if (first == end) {
      close();
    }
  }

  /** Drops all bytes, and deletes the file. More can be added afterwards. */
  @Override
  public void close() throws IOException {
    first = 0;
    end = 0;
    if (file != null) {
      file.close();
      file = null;
    }
  }
}
