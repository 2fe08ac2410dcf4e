package glomers.common.io;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The lines that a process leaves to the next one of its node. Not thread-safe. */
final class DiskFile {
  private final RandomAccessFile file;
  private final StringBuilder unsynced = new StringBuilder();
  private int end; // of the last line that is safe

  DiskFile(RandomAccessFile file) {
    this.file = file;
  }

  DiskFile(Path directory) throws IOException {
    this(new RandomAccessFile(directory.resolve("records").toFile(), "rwd")); // "d" syncs
    boolean interrupted = Thread.interrupted(); // an interrupt would close the channel
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      names.force(true); // else a power failure may take the whole file
    } catch (IOException e) {
      // Network shares can't sync a directory. The lines themselves are still synced.
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** A file without a name, which ends with this process. */
  static DiskFile temporary() throws IOException {
    Path path = Files.createTempFile("disk", "");
    DiskFile disk = new DiskFile(new RandomAccessFile(path.toFile(), "rwd"));
    Files.delete(path);
    return disk;
  }

  String read() throws IOException {
    byte[] bytes = new byte[(int) file.length()];
    file.readFully(bytes);
    end = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf('\n') + 1;
    file.setLength(end); // a crash cut the last line
    return new String(bytes, 0, end, StandardCharsets.UTF_8);
  }

  void add(String line) {
    unsynced.append(line).append('\n');
  }

  void sync() {
    byte[] bytes = unsynced.toString().getBytes(StandardCharsets.UTF_8);
    try {
      file.seek(end); // a write that failed may have left something
      file.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    end += bytes.length;
    unsynced.setLength(0);
  }
}
