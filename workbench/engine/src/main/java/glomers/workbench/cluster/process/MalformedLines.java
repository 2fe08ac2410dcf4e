package glomers.workbench.cluster.process;

import glomers.workbench.text.Printable;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Describes lines on a node's STDOUT that are no messages. An empty line says nothing about the
 * code that wrote it, so it is described with the next one. Confined to the thread that reads the
 * lines.
 */
public final class MalformedLines {
  /** How many bytes of a line are quoted. */
  private static final int QUOTED_BYTES = 160;

  public static final String HINT =
      "\n  If that is a stray print, send it to STDERR: STDOUT is only for messages.";

  private static final String TWO_MESSAGES =
      "\n"
          + "  Two messages seem to share a line. Write each message and its newline in one call,"
          + " and use a lock if several threads write.";

  private final String node;
  private Optional<String> empty = Optional.empty(); // the first empty line, in words
  private boolean afterTwo; // whether it came after two messages on one line

  MalformedLines(String node) {
    this.node = node;
  }

  /** Describes a line that can't be parsed. */
  String text(long number, byte[] line, String problem) {
    return place(number) + problem(line, problem);
  }

  /** The same without its subject, which says where the line is. */
  public static String problem(byte[] line, String problem) {
    String text = quoted(line);
    String hint = hasTwo(text) ? TWO_MESSAGES : isEnvelope(line) ? "" : HINT;
    return " is not a message (" + problem + "): " + text + hint;
  }

  /** Whether a line is evidently meant as a message. A log line that quotes one has a prefix. */
  private static boolean isEnvelope(byte[] line) {
    String text = new String(line, StandardCharsets.UTF_8).strip();
    return text.startsWith("{") && text.contains("\"src\"") && text.contains("\"dest\"");
  }

  /** A line was taken, although there is more on it than a message. */
  void tooLong(byte[] line) {
    afterTwo = hasTwo(quoted(line));
  }

  private static boolean hasTwo(String text) {
    return text.startsWith("{") && text.contains("}{");
  }

  /** Describes an empty line, if there was one. */
  Optional<String> emptyLine() {
    return empty.map(text -> text + "." + hint());
  }

  private String hint() {
    return afterTwo ? TWO_MESSAGES : HINT;
  }

  /** Describes an empty line together with the line after it, if there was one. */
  Optional<String> emptyLineBefore(byte[] next) {
    return empty.map(text -> text + ". The output continues with: " + quoted(next) + hint());
  }

  /** Whether a line is empty. For Maelstrom, a carriage return ends a line, too. */
  boolean isEmpty(long number, byte[] line) {
    if (line.length > 1 && line[0] == '\r') {
      empty = empty.or(() -> Optional.of(place(number) + " begins with a carriage return"));
    }
    for (byte next : line) {
      if (next != ' ' && next != '\t' && next != '\r') {
        return false;
      }
    }
    empty = empty.or(() -> Optional.of(place(number) + " is empty"));
    return true;
  }

  private String place(long number) {
    return "line " + number + " of " + node + "'s STDOUT";
  }

  /** Puts a line in quotes, unless its braces already set it apart from the sentence. */
  static String quoted(byte[] line) {
    String text = Printable.text(line, QUOTED_BYTES).stripTrailing();
    return text.isEmpty() || text.startsWith("{") ? text : '"' + text + '"';
  }
}
