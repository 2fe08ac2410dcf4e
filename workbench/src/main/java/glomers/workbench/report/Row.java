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
 * A row of the output: what it is about, and what it says. Further lines of the text, such as a
 * quoted log, are indented, so that they do not look like rows. The text of a name that is longer
 * than the column begins below it.
 */
public record Row(String name, String text) {
  private static final int WIDTH = 13;
  private static final int MOST_NODES = 25;

  /** The row with the command that repeats a run, as it can be pasted into a shell. */
  public static String repeating(String command) {
    return exact("to repeat it", command);
  }

  /** A row whose text stays on one line: a path, or a command. */
  public static String exact(String name, Object text) {
    return new Row(name, "") + text.toString();
  }

  public static Row of(Finding finding) {
    return new Row(finding.kind(), finding.message());
  }

  /** The first of each group of alike findings, with the names of the other nodes in the group. */
  public static List<Row> folded(List<Finding> findings) {
    Map<Finding.Likeness, List<Finding>> alike = new LinkedHashMap<>();
    for (Finding finding : findings) {
      alike.computeIfAbsent(finding.likeness(), first -> new ArrayList<>()).add(finding);
    }
    return alike.values().stream().map(Row::ofAlike).toList();
  }

  private static Row ofAlike(List<Finding> alike) {
    List<String> nodes = alike.stream().skip(1).flatMap(other -> other.node().stream()).toList();
    String others = "\nOther nodes with this finding: " + Phrases.some(nodes, MOST_NODES);
    return new Row(alike.get(0).kind(), alike.get(0).message() + (nodes.isEmpty() ? "" : others));
  }

  /** Rows, each with its newline. */
  static String block(List<Row> rows) {
    return rows.stream().map(row -> row + "\n").collect(Collectors.joining());
  }

  @Override
  public String toString() {
    return line().wrapped();
  }

  public Line line() {
    String column =
        name.length() > WIDTH + 1
            ? name + "\n" + " ".repeat(WIDTH + 2)
            : String.format(Locale.ROOT, "%-" + WIDTH + "s", name);
    return new Line("  " + column + " ", text);
  }
}
