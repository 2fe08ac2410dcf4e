package glomers.workbench.report;

import glomers.workbench.text.Line;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * A row of the output: what it is about, and what it says. Further lines of the text, such as a
 * quoted log, are indented, so that they do not look like rows. The text of a name that is longer
 * than the column begins below it.
 */
public record Row(String name, String text) {
  private static final int WIDTH = 13;

  /** The row with the command that repeats a run, as it can be pasted into a shell. */
  public static String repeating(String command) {
    return exact("to repeat it", command);
  }

  /** A row whose text stays on one line: a path, or a command. */
  public static String exact(String name, Object text) {
    return new Row(name, "") + text.toString();
  }

  /** Rows, each with its newline. */
  static String block(List<Row> rows) {
    return rows.stream().map(row -> row + "\n").collect(Collectors.joining());
  }

  @Override
  public String toString() {
    return line().wrapped();
  }

  Line line() {
    String column =
        name.length() > WIDTH + 1
            ? name + "\n" + " ".repeat(WIDTH + 2)
            : String.format(Locale.ROOT, "%-" + WIDTH + "s", name);
    return new Line("  " + column + " ", text);
  }
}
