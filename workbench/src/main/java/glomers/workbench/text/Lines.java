package glomers.workbench.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Breaks sentences into lines as wide as the reader's terminal. Without a terminal they stay whole,
 * so that tools such as grep find them.
 */
public final class Lines {
  /** The launcher knows it; 0 if there is no terminal. */
  private static final int WIDTH = Integer.getInteger("glomers.columns", 0);

  /** The width of tables that are stored, or printed without a terminal. */
  public static final int TABLE_WIDTH = 120;

  /** An object ends where words follow it. */
  private static final String JSON = "\\{.*?\\}(?=[.,;:)]*(?:$| [\\w(]))|\\{.*\\}";

  /** Words, and what must stay on one line: quoted commands, JSON, lists and code. */
  private static final Pattern PIECE =
      Pattern.compile(
          "(?:(?:--\\S+ )?'[^']*'|[^\\s{\\[`]*(?:" + JSON + "|\\[[^\\]]*\\]|`[^`]*`))\\S*|\\S+");

  private Lines() {}

  /** The columns that a table may take: those of the terminal, or else enough for most. */
  public static int width() {
    return WIDTH == 0 ? TABLE_WIDTH : WIDTH;
  }

  /** Breaks a text that begins at the left edge. */
  public static String wrapped(String text) {
    return wrapped(text, 0);
  }

  /**
   * Breaks a text. Lines that begin with a blank are quotations, and stay as they are.
   *
   * @param indent how many columns stand before each line
   */
  static String wrapped(String text, int indent) {
    return wrapped(text, indent, WIDTH);
  }

  /** The same for a given width; 0 for none. */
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
    for (Matcher pieces = PIECE.matcher(line); pieces.find(); ) {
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
