package glomers.workbench.report;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.Phrases;
import glomers.workbench.text.Line;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A row of output, with a name in the left column and text on the right. Continuation lines, such
 * as a quoted log, are indented so that they do not look like new rows. If the name is too long for
 * its column, the text starts on the next line.
 */
public record Row(String name, String text) {
  private static final int NAME_WIDTH = 13;
  private static final int MAX_LISTED_NODES = 25;

  /** Formats a row that shows the shell command for repeating a run. */
  public static String repeating(String command) {
    return exact("to repeat it", command);
  }

  /** Formats a row without wrapping its text, as is needed for a path or a command. */
  public static String exact(String name, Object text) {
    return new Row(name, "") + text.toString();
  }

  public static Row of(Finding finding) {
    return new Row(finding.kind(), finding.message());
  }

  /**
   * Returns one row for each group of similar findings. The row shows the group's first finding,
   * and lists the other affected nodes.
   */
  public static List<Row> folded(List<Finding> findings) {
    Map<Finding.Likeness, List<Finding>> alike = new LinkedHashMap<>();
    for (Finding finding : findings) {
      alike.computeIfAbsent(finding.likeness(), first -> new ArrayList<>()).add(finding);
    }
    return alike.values().stream().map(Row::ofGroup).toList();
  }

  private static Row ofGroup(List<Finding> alike) {
    List<String> nodes = alike.stream().skip(1).flatMap(other -> other.node().stream()).toList();
    String others = "\nOther nodes with this finding: " + Phrases.some(nodes, MAX_LISTED_NODES);
    return new Row(alike.get(0).kind(), alike.get(0).message() + (nodes.isEmpty() ? "" : others));
  }

  /** Joins the rows into one string, ending each with a newline. */
  public static String block(List<Row> rows) {
    return rows.stream().map(row -> row + "\n").collect(Collectors.joining());
  }

  @Override
  public String toString() {
    return line().wrapped();
  }

  public Line line() {
    String column =
        name.length() > NAME_WIDTH + 1
            ? name + "\n" + " ".repeat(NAME_WIDTH + 2)
            : String.format(Locale.ROOT, "%-" + NAME_WIDTH + "s", name);
    return new Line("  " + column + " ", text);
  }
}
