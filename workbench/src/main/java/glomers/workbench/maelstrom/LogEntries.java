package glomers.workbench.maelstrom;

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
  /** How much is kept of a line, and of an entry. */
  private static final int MOST_BYTES = 1 << 20;

  /** The time, the level, the thread and the logger. */
  private static final Pattern HEAD =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\d \\S+\t[A-Z]+ *\t\\[([^]]*)] \\S+: ?");

  private final Consumer<Entry> each;
  private final StringBuilder text = new StringBuilder();
  private String thread = "";

  /**
   * An entry of the log.
   *
   * @param text its message, and below it the exception, if it has one
   */
  record Entry(String thread, String text) {
    /** The lines below the first. */
    String rest() {
      return text.substring(text.indexOf('\n') + 1);
    }
  }

  private LogEntries(Consumer<Entry> each) {
    this.each = each;
  }

  /** Passes on each entry. Returns whether the file could be read to its end. */
  static boolean read(Path log, Consumer<Entry> each) {
    LogEntries entries = new LogEntries(each);
    boolean isWhole = lines(log, entries::add);
    entries.end();
    return isWhole;
  }

  /** Passes on each line of any file. Returns whether the file could be read to its end. */
  static boolean lines(Path file, Consumer<String> each) {
    try (InputStream in = Files.newInputStream(file)) {
      LineReader lines = new LineReader(in, MOST_BYTES);
      for (Optional<byte[]> line = lines.next(); line.isPresent(); line = lines.next()) {
        each.accept(new String(line.get(), StandardCharsets.UTF_8).stripTrailing());
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private void add(String line) {
    Matcher head = HEAD.matcher(line);
    if (head.lookingAt()) {
      end();
      thread = head.group(1);
      text.append(line, head.end(), line.length()).append('\n');
    } else if (thread.isEmpty() && line.startsWith("{\"")) { // in an entry, a node wrote it
      addJson(line);
    } else if (text.length() < MOST_BYTES) {
      text.append(line).append('\n');
    }
  }

  private void addJson(String line) {
    try {
      JsonNode entry = JsonMapper.shared().readTree(line);
      String message = entry.path("message").asString("");
      String trace = entry.path("stack_trace").asString("");
      each.accept(new Entry(entry.path("thread_name").asString(""), message + "\n" + trace));
    } catch (JacksonException e) {
      // A damaged line costs only its own entry.
    }
  }

  private void end() {
    each.accept(new Entry(thread, text.toString()));
    text.setLength(0);
  }
}
