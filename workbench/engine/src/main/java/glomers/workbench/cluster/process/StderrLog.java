package glomers.workbench.cluster.process;

import glomers.workbench.machine.Daemon;
import glomers.workbench.text.JvmOptionsFilter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/**
 * Copies a process's STDERR from a pipe to its log, until all writers have closed the pipe.
 * Maelstrom also uses a pipe. Redirecting STDERR to a file would not work, because shell scripts
 * truncate the file when they open {@code /dev/stderr}. Thread-safe.
 */
record StderrLog(Thread thread, StampedLines lines) {
  private static final int BUFFER_BYTES = 1 << 16; // this size matches the capacity of a pipe

  /**
   * Starts copying on a daemon thread.
   *
   * @param log the destination, which is closed when STDERR ends
   */
  static StderrLog start(InputStream stderr, OutputStream log) {
    StampedLines lines = new StampedLines();
    return new StderrLog(Daemon.start("stderr-log", () -> copy(stderr, log, lines)), lines);
  }

  /** Waits until STDERR has been copied completely. Returns false if the timeout elapses first. */
  boolean awaitEnd(long timeoutNanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.timedJoin(thread, timeoutNanos);
    return !thread.isAlive();
  }

  /**
   * Copies STDERR to the log. Keeps reading even if the log can't be written, because a full pipe
   * would block the process.
   */
  private static void copy(InputStream stderr, OutputStream log, StampedLines lines) {
    byte[] buffer = new byte[BUFFER_BYTES];
    boolean isWritable = true;
    JvmOptionsFilter filter = new JvmOptionsFilter();
    try (log) {
      for (int read = stderr.read(buffer); read >= 0; read = stderr.read(buffer)) {
        int count = filter.apply(buffer, read);
        lines.add(buffer, count);
        if (isWritable) {
          isWritable = write(log, buffer, count);
        }
      }
    } catch (IOException e) {
      // The pipe can break when the process exits, so treat the error as the end of STDERR.
    }
  }

  private static boolean write(OutputStream log, byte[] buffer, int count) {
    try {
      log.write(buffer, 0, count);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
