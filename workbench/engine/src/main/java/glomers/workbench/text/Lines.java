package glomers.workbench.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Wraps text to the terminal's width. Without a terminal, text is left unwrapped, so that tools
 * such as grep can find whole sentences.
 */
public final class Lines {
  /** The terminal's width in columns, set by the launcher; 0 if there is no terminal. */
  private static final int WIDTH = Integer.getInteger("glomers.columns", 0);

  /** The table width, in columns, for output that does not go to a terminal. */
  public static final int TABLE_WIDTH = 120;

  /** Matches a JSON object within prose, guessing its end from the text after each brace. */
  private static final String JSON = "\\{.*?\\}(?=[.,;:)]*(?:$| [\\w(]))|\\{.*\\}";

  /** Matches text that must stay on one line: a word, a quoted command, JSON, a list or code. */
  private static final Pattern UNBREAKABLE =
      Pattern.compile(
          "(?:(?:--\\S+ )?'[^']*'|[^\\s{\\[`]*(?:" + JSON + "|\\[[^\\]]*\\]|`[^`]*`))\\S*|\\S+");

  private Lines() {}

  /** Returns the terminal's width in columns, or {@link #TABLE_WIDTH} if there is no terminal. */
  public static int width() {
    return WIDTH == 0 ? TABLE_WIDTH : WIDTH;
  }

  /** Wraps unindented text to the terminal's width. */
  public static String wrapped(String text) {
    return wrapped(text, 0);
  }

  /**
   * Wraps text to the terminal's width. Lines that begin with a space are treated as quotations and
   * left unwrapped. Control characters are escaped, because the text may name the user's files.
   *
   * @param indent the number of columns to reserve for indentation, which the caller adds
   */
  static String wrapped(String text, int indent) {
    return wrapped(Printable.of(text), indent, WIDTH);
  }

  /**
   * Wraps text to {@code width} columns, of which {@code indent} are reserved for indentation. A
   * width of 0 disables wrapping.
   */
  public static String wrapped(String text, int indent, int width) {
    if (width == 0) {
      return text;
    }
    StringBuilder wrapped = new StringBuilder();
    for (String line : text.split("\n", -1)) {
      wrapped.append(wrapped.isEmpty() ? "" : "\n");
      if (line.startsWith(" ") || indent + line.length() <= width) {
        wrapped.append(line);
      } else {
        wrap(line, width - indent, wrapped);
      }
    }
    return wrapped.toString();
  }

  private static void wrap(String line, int width, StringBuilder to) {
    int column = 0;
    for (Matcher pieces = UNBREAKABLE.matcher(line); pieces.find(); ) {
      String piece = pieces.group();
      if (column > 0) {
        boolean fits = column + 1 + piece.length() <= width;
        to.append(fits ? ' ' : '\n');
        column = fits ? column + 1 : 0;
      }
      to.append(piece);
      column += piece.length();
    }
  }
}
