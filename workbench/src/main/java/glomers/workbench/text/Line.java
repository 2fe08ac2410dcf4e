package glomers.workbench.text;

import java.util.List;

/**
 * A line of output. It stays whole until it is printed, because only then is its indentation known,
 * and because pages and JSON need it whole. Immutable.
 *
 * @param head what is never wrapped: indentation, a label, code, or a row of a table
 * @param text the sentences after it
 */
public record Line(String head, String text) {
  /** Sentences without a label. */
  public static Line of(String text) {
    return new Line("", text);
  }

  /** Lines that are never wrapped. */
  public static List<Line> exact(List<String> lines) {
    return lines.stream().map(line -> new Line(line, "")).toList();
  }

  /** The same line, further to the right. */
  public Line indented(String indent) {
    return new Line(indent + head.replace("\n", "\n" + indent), text);
  }

  /** The line as it is printed: as wide as the terminal. */
  public String wrapped() {
    return afterHead(Lines.wrapped(text, column()));
  }

  /** The line as it is stored, whatever the terminal. */
  public String whole() {
    return afterHead(text);
  }

  private String afterHead(String lines) {
    return head + lines.replace("\n", "\n" + " ".repeat(column()));
  }

  private int column() {
    return head.length() - head.lastIndexOf('\n') - 1;
  }
}
