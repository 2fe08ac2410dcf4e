package glomers.workbench.report;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingKind.Trait;
import glomers.workbench.finding.Phrases;
import glomers.workbench.text.Line;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    return new Row(name, "") + Printable.of(text);
  }

  public static Row of(Finding finding) {
    return new Row(finding.kind(), finding.message());
  }

  /**
   * Returns one row for each group of similar findings. The row shows the group's first finding,
   * and lists the other affected nodes.
   */
  public static List<Row> folded(List<Finding> findings) {
    return groups(findings).stream().map(Row::ofGroup).toList();
  }

  /**
   * Returns the same for a judged run, beginning with the decisive finding. A row leaves out what
   * the judgement's sentence has said.
   */
  static List<Row> folded(Judgement judged) {
    List<Row> rows = new ArrayList<>();
    Comparator<Finding> lesserLast =
        Comparator.comparing(it -> it.has(Trait.STRICT) || it.has(Trait.NOTE));
    for (List<Finding> alike : groups(judged.findings().stream().sorted(lesserLast).toList())) {
      if (judged.decisive().filter(alike::contains).isPresent()) {
        Stream<String> rest = Stream.of(Judgement.parts(judged.decisive().get())).skip(1);
        rows.addFirst(
            new Row(
                "finding", kindAndNodes(alike) + rest.map(it -> "\n" + it).findAny().orElse("")));
      } else if (judged.isForValues() && alike.getFirst().is(FindingKind.NOT_EVERYWHERE)) {
        rows.add(new Row("finding", kindAndNodes(alike)));
      } else {
        rows.add(ofGroup(alike));
      }
    }
    return rows;
  }

  private static Collection<List<Finding>> groups(List<Finding> findings) {
    return findings.stream()
        .collect(Collectors.groupingBy(Finding::likeness, LinkedHashMap::new, Collectors.toList()))
        .values();
  }

  private static String kindAndNodes(List<Finding> alike) {
    List<String> nodes =
        alike.stream()
            .flatMap(it -> it.node().stream())
            .sorted(Comparator.comparingInt(String::length).thenComparing(it -> it))
            .toList();
    return alike.getFirst().kind()
        + (nodes.isEmpty() ? "" : ", on " + Phrases.some(nodes, MAX_LISTED_NODES));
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
