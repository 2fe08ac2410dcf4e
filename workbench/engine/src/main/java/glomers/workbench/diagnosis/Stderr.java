package glomers.workbench.diagnosis;

import glomers.workbench.text.JvmOptionsFilter;
import glomers.workbench.text.Printable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A node's output on STDERR, in any programming language. Immutable. */
public record Stderr(List<String> lines) {
  /** The maximum number of bytes read from the beginning of a log. */
  private static final int FIRST_BYTES = 16 << 20;

  /**
   * The maximum number of bytes read from the end of a log. It is large because Go prints the
   * stacks of all goroutines.
   */
  private static final int LAST_BYTES = 1 << 20;

  /** A log up to this length is quoted whole. That is enough for two stack traces. */
  private static final int MAX_WHOLE_LINES = 30;

  private static final int FIRST_LINES = 12;
  private static final int LAST_LINES = 12;
  private static final int MAX_LINE_CHARS = 300;

  /** Matches the lines that Maelstrom's libraries log for each message. */
  private static final Predicate<String> IS_MESSAGE =
      Pattern.compile("(?i)[-\\d/:.TZ ]*(Received|Sent) \\W.*").asMatchPredicate();

  /** Matches the first line of the usual reports of an error. */
  private static final Predicate<String> IS_ERROR =
      Pattern.compile(
              "panic: .*|fatal error: .*|thread '.* panicked at .*|Traceback \\(most recent .*"
                  + "|Exception in thread .*|Caused by: .*|[\\w.$]*(Error|Exception)\\b.*"
                  + "|.*No handler for .*")
          .asMatchPredicate();

  /** Reads the beginning of a log file. The result has no lines if the file can't be read. */
  public static Stderr beginning(Path log) {
    return read(log, 0, FIRST_BYTES);
  }

  /** Reads the end of a log file. The result has no lines if the file can't be read. */
  public static Stderr end(Path log) {
    return read(log, Math.max(0, log.toFile().length() - LAST_BYTES), LAST_BYTES);
  }

  private static Stderr read(Path log, long from, int bytes) {
    try (InputStream in = new FileInputStream(log.toFile())) {
      in.skipNBytes(from);
      return new Stderr(JvmOptionsFilter.text(in.readNBytes(bytes)).lines().toList());
    } catch (IOException e) {
      return new Stderr(List.of()); // a node that never started has no log
    }
  }

  /** Whether the log seems to have an error, apart from Python's reports of Ctrl-C. */
  public boolean hasError() {
    long interrupts = lines.stream().filter(line -> line.startsWith("KeyboardInterrupt")).count();
    return lines.stream().filter(IS_ERROR).count() > interrupts;
  }

  /** Returns the lines from the first one that matches; none if no line does. */
  Stderr from(Predicate<String> isFirst) {
    return new Stderr(lines.stream().dropWhile(isFirst.negate()).toList());
  }

  /** Returns the groups of lines between empty lines, such as the stacks of a thread dump. */
  List<String> paragraphs() {
    return List.of(String.join("\n", lines).split("\n\\s*\n"));
  }

  /**
   * Quotes a short log whole, and the first and last lines of a long one. Empty lines and records
   * of messages are left out. Each quoted line is printable, and begins with a line break.
   */
  public String quote() {
    List<String> all = lines.stream().filter(it -> !it.isBlank() && !IS_MESSAGE.test(it)).toList();
    return (all.size() <= MAX_WHOLE_LINES ? all : shortened(all))
        .stream()
            .map(line -> "\n  " + Printable.text(line.replace("\t", "    "), MAX_LINE_CHARS))
            .collect(Collectors.joining());
  }

  /**
   * Returns the first and last lines. If an error begins between them, the last such error replaces
   * the first lines, because a long stack trace may follow it.
   */
  private static List<String> shortened(List<String> all) {
    int tail = all.size() - LAST_LINES;
    int head = tail - 1;
    while (head > 0 && !IS_ERROR.test(all.get(head))) {
      head--;
    }
    int headEnd = Math.min(tail, head + FIRST_LINES);
    List<String> quoted = new ArrayList<>(head > 0 ? List.of("…") : List.of());
    quoted.addAll(all.subList(head, headEnd));
    if (headEnd < tail) {
      quoted.add("…");
    }
    quoted.addAll(all.subList(tail, all.size()));
    return quoted;
  }
}
