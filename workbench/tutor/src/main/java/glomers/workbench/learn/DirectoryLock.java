package glomers.workbench.learn;

import glomers.workbench.text.Printable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Lets the climbs of one program take turns, because they share the files in its directory. The
 * operating system releases the lock of a process that is killed.
 */
public final class DirectoryLock {
  private static final long POLL_MILLIS = 100;

  private DirectoryLock() {}

  /** Waits for the lock, and says so on STDERR. Closing the result releases the lock. */
  public static FileChannel acquire(Path directory) throws IOException, InterruptedException {
    Path file = Files.createDirectories(directory).resolve("lock");
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (!tryLock(channel)) {
        System.err.println(
            "Waiting for another run of the steps, which uses " + Printable.of(directory));
        while (!tryLock(channel)) {
          Thread.sleep(POLL_MILLIS);
        }
      }
      return channel;
    } catch (InterruptedException e) {
      channel.close();
      throw e;
    }
  }

  private static boolean tryLock(FileChannel channel) {
    try {
      return channel.tryLock() != null;
    } catch (OverlappingFileLockException e) {
      return false; // another thread has it
    } catch (IOException e) {
      return true; // the file system has no locks
    }
  }
}
