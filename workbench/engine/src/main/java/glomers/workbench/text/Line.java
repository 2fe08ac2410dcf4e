package glomers.workbench.text;

import java.util.List;

/**
 * A line of output. It is wrapped only when printed, because its indentation is not known earlier,
 * and because HTML pages and JSON need it unwrapped. Immutable.
 *
 * @param head a prefix that is never wrapped: indentation, a label, code, or a table row
 * @param text the prose after the prefix, which may be wrapped
 */
public record Line(String head, String text) {
  /** Creates a line of prose without a prefix. */
  public static Line of(String text) {
    return new Line("", text);
  }

  /** Creates lines that are printed verbatim and never wrapped. */
  public static List<Line> exact(List<String> lines) {
    return lines.stream().map(line -> new Line(line, "")).toList();
  }

  /** Returns a copy of this line with {@code indent} prepended. */
  public Line indented(String indent) {
    return new Line(indent + head.replace("\n", "\n" + indent), text);
  }

  /** Returns this line wrapped to the terminal's width, for printing. */
  public String wrapped() {
    return afterHead(Lines.wrapped(text, column()));
  }

  /** Returns the prefix and the text, without wrapping. */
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
