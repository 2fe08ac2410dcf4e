package glomers.workbench.guard;

import java.nio.charset.StandardCharsets;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/**
 * Hands what a simulated program logs with {@code java.util.logging} to its node. The JDK's own
 * handler would add the machine's time, and may have kept an earlier {@code System.err}.
 * Thread-safe.
 */
public final class LoggingLines extends Handler {
  private static boolean guarded; // guarded by the class

  private LoggingLines() {
    setFormatter(new SimpleFormatter());
  }

  /** Takes over, if a class may use logging: to start the JDK's logging takes time. */
  public static synchronized void guardFor(byte[] classFile) {
    String names = new String(classFile, StandardCharsets.ISO_8859_1);
    if (!guarded && (names.contains("java/util/logging/") || names.contains("System$Logger"))) {
      guarded = true;
      Logger root = Logger.getLogger("");
      for (Handler other : root.getHandlers()) {
        Filter own = other.getFilter();
        other.setFilter(
            entry -> ProgramGuard.running().isEmpty() && (own == null || own.isLoggable(entry)));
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
