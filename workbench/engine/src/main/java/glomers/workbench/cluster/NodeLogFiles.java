package glomers.workbench.cluster;

import glomers.workbench.text.FileError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Writes the logs of simulated nodes to files, in the same place as those of processes. Each entry
 * has its virtual time. A log that exceeds {@link #MAX_CHARS} is truncated. Not thread-safe.
 */
public final class NodeLogFiles implements NodeLog, AutoCloseable {
  /** The maximum size of a log, in characters. */
  static final long MAX_CHARS = 64L << 20;

  private final Path directory;
  private final boolean wantsDebug;
  private final Map<String, Log> logs = new LinkedHashMap<>();
  private long begin; // times count from here, as the history's do

  /**
   * @param directory an existing directory; a node that logs nothing gets no file
   * @param wantsDebug whether to write entries of level {@code debug} too
   */
  public NodeLogFiles(Path directory, boolean wantsDebug) {
    this.directory = directory;
    this.wantsDebug = wantsDebug;
  }

  @Override
  public void waitsUntil(long begin) {
    this.begin = begin;
  }

  @Override
  public boolean wantsDebug() {
    return wantsDebug;
  }

  @Override
  public void add(String node, long now, String text) {
    try {
      Log log = logs.get(node);
      if (log == null) {
        log = new Log(Files.newBufferedWriter(directory.resolve(node + ".log")));
        logs.put(node, log);
      }
      String time = String.format(Locale.ROOT, "%.6f s", (now - begin) / 1e9);
      log.add((now < begin ? "start-up" : time) + ": " + text + "\n");
    } catch (IOException e) {
      throw new UncheckedIOException("the nodes' logs can't be written: " + FileError.text(e), e);
    }
  }

  @Override
  public void close() throws IOException {
    for (Log log : logs.values()) {
      log.out.close();
    }
  }

  private static final class Log {
    private final Writer out;
    private long chars;

    Log(Writer out) {
      this.out = out;
    }

    void add(String entry) throws IOException {
      boolean full = chars > MAX_CHARS;
      chars += entry.length();
      if (chars <= MAX_CHARS) {
        out.write(entry);
      } else if (!full) {
        out.write(
            "This log was truncated because it is longer than " + MAX_CHARS + " characters.\n");
        chars = MAX_CHARS + 1;
      }
    }
  }
}
