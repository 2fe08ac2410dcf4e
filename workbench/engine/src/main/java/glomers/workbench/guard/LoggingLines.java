package glomers.workbench.guard;

import java.nio.charset.StandardCharsets;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Routes a simulated program's {@code java.util.logging} output to the running node's log. The
 * JDK's default handler is unsuitable: it prints the wall-clock time, and does not notice when
 * {@code System.err} is replaced. Thread-safe.
 */
public final class LoggingLines extends Handler {
  private static boolean installed; // guarded by LoggingLines.class

  private LoggingLines() {
    setFormatter(new SimpleFormatter());
  }

  /**
   * Ensures that this handler is installed if the class file uses JDK logging. Initializing JDK
   * logging takes time, so it is skipped for programs that don't use it.
   */
  public static synchronized void guardFor(byte[] classFile) {
    String names = new String(classFile, StandardCharsets.ISO_8859_1);
    if (!installed && (names.contains("java/util/logging/") || names.contains("System$Logger"))) {
      installed = true;
      Logger root = Logger.getLogger("");
      for (Handler other : root.getHandlers()) {
        Filter existing = other.getFilter();
        other.setFilter(entry ->
            ProgramGuard.running().isEmpty() && (existing == null || existing.isLoggable(entry)));
      }
      root.addHandler(new LoggingLines());
    }
  }

  @Override
  public void publish(LogRecord entry) {
    ProgramGuard.running().ifPresent(guard -> print(entry, guard));
  }

  private void print(LogRecord entry, ProgramGuard guard) {
    String thrown = entry.getThrown() == null ? "" : ": " + entry.getThrown();
    String line = entry.getLevel() + ": " + getFormatter().formatMessage(entry) + thrown + "\n";
    byte[] bytes = line.getBytes(StandardCharsets.UTF_8);
    guard.print(bytes, 0, bytes.length, false);
  }

  @Override
  public void flush() {}

  @Override
  public void close() {}
}
