package glomers.workbench.cluster.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;

/**
 * Copies a process's STDERR to its log, on a thread of its own, until everyone who has the pipe
 * open has closed it. It is a pipe, as in Maelstrom, because a program that opens {@code
 * /dev/stderr}, as shell scripts do, would cut a file. Thread-safe.
 */
final class StderrLog {
  private static final int BUFFER_BYTES = 1 << 16; // as much as a pipe holds

  private final Thread thread;

  private final StampedLines lines;

  private StderrLog(Thread thread, StampedLines lines) {
    this.lines = lines;
    this.thread = thread;
  }

  /**
   * Starts to copy.
   *
   * @param log receives the bytes, and is closed at the end
   */
  static StderrLog start(InputStream stderr, OutputStream log) {
    StampedLines lines = new StampedLines();
    Thread thread = new Thread(() -> copy(stderr, log, lines), "stderr-log");
    thread.setDaemon(true);
    thread.start();
    return new StderrLog(thread, lines);
  }

  StampedLines lines() {
    return lines;
  }

  /** Waits for the end of STDERR. Returns whether it came before the timeout. */
  boolean awaitEnd(long timeoutNanos) throws InterruptedException {
    TimeUnit.NANOSECONDS.timedJoin(thread, timeoutNanos);
    return !thread.isAlive();
  }

  /** Reads on if the log can't be written: the process would stop when the pipe is full. */
  private static void copy(InputStream stderr, OutputStream log, StampedLines lines) {
    byte[] buffer = new byte[BUFFER_BYTES];
    boolean writes = true;
    try (log) {
      for (int count = stderr.read(buffer); count >= 0; count = stderr.read(buffer)) {
        lines.add(buffer, count);
        if (writes) {
          writes = write(log, buffer, count);
        }
      }
    } catch (IOException e) {
      // The pipe broke, as it may when the process ends.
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
