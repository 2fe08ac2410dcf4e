package glomers.workbench.analyze.maelstrom;

import glomers.common.io.LineReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Splits {@code jepsen.log} into entries, whether it is text or JSON. Not thread-safe. */
final class LogEntries {
  /** The approximate size limit for a line or an entry. Longer ones are truncated. */
  private static final int MAX_BYTES = 1 << 20;

  /** Matches the start of a plain-text entry: the time, level, thread (group 1) and logger. */
  private static final Pattern HEADER =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\S+\t[A-Z]+ *\t\\[([^]]*)] \\S+: ?");

  private final Consumer<Entry> action;
  private final StringBuilder text = new StringBuilder();
  private String thread = "";

  /**
   * A log entry, which may span several lines.
   *
   * @param text the log message, followed on the next lines by its stack trace, if any
   */
  record Entry(String thread, String text) {
    /** Returns the text after the first line. */
    String rest() {
      return text.substring(text.indexOf('\n') + 1);
    }
  }

  private LogEntries(Consumer<Entry> action) {
    this.action = action;
  }

  /** Passes each entry to {@code action}, and returns whether the whole file could be read. */
  static boolean read(Path log, Consumer<Entry> action) {
    LogEntries entries = new LogEntries(action);
    boolean isComplete = lines(log, entries::add);
    entries.finishEntry();
    return isComplete;
  }

  /**
   * Passes each line of a text file to {@code action}, and returns whether the whole file could be
   * read.
   */
  static boolean lines(Path file, Consumer<String> action) {
    try (InputStream in = Files.newInputStream(file)) {
      LineReader lines = new LineReader(in, MAX_BYTES);
      for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
        action.accept(new String(line.get(), StandardCharsets.UTF_8).stripTrailing());
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void add(String line) {
    Matcher header = HEADER.matcher(line);
    if (header.lookingAt()) {
      finishEntry();
      thread = header.group(1);
      text.append(line, header.end(), line.length()).append('\n');
    } else if (thread.isEmpty() && line.startsWith("{\"")) {
      // A text log may quote a node's JSON, so parse JSON only if no text entry has been seen.
      addJson(line);
    } else if (text.length() < MAX_BYTES) {
      text.append(line).append('\n');
    }
  }

  private void addJson(String line) {
    try {
      JsonNode entry = JsonMapper.shared().readTree(line);
      String message = entry.path("message").asString("");
      String stackTrace = entry.path("stack_trace").asString("");
      action.accept(new Entry(entry.path("thread_name").asString(""), message + "\n" + stackTrace));
    } catch (JacksonException e) {
      // Skip the damaged line; the other entries are still usable.
    }
  }

  private void finishEntry() {
    action.accept(new Entry(thread, text.toString()));
    text.setLength(0);
  }
}
