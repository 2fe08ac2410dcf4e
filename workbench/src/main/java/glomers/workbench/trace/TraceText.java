package glomers.workbench.trace;

import glomers.workbench.trace.Trace.Row;
import glomers.workbench.trace.Trace.Weight;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** A trace for the terminal: the weightiest rows of one node, and the log lines of the others. */
final class TraceText {
  private static final int MOST_LINES = 15;

  /** More log lines would leave no room for what the marked line did. */
  private static final int MOST_LOGS = 8;

  private static final int LEAST_TITLE = 24;
  private static final int LEAST_WIDTH = 60;

  /** What the time, the line and most texts take, in columns. */
  private static final int BESIDE_TITLE = 56;

  private static final int LEAST_INDENT = 12;

  private final Trace trace;
  private final int width;
  private final List<Row> rows;

  TraceText(Trace trace, int width) {
    this.trace = trace;
    this.width = Math.max(width, LEAST_WIDTH);
    rows = trace.rows().stream().filter(row -> isOwn(row) || row.weight() == Weight.LOG).toList();
  }

  List<String> lines() {
    int centre =
        IntStream.range(0, rows.size())
            .filter(i -> rows.get(i).weight() == Weight.MARKED)
            .findFirst()
            .orElse(0);
    List<Integer> wanted = new ArrayList<>(IntStream.range(0, rows.size()).boxed().toList());
    wanted.sort(
        Comparator.<Integer, Weight>comparing(i -> rows.get(i).weight())
            .thenComparing(i -> !isOwn(rows.get(i)))
            .thenComparing(i -> Math.abs(i - centre)));
    List<Integer> furtherLogs =
        wanted.stream().filter(i -> rows.get(i).weight() == Weight.LOG).skip(MOST_LOGS).toList();
    wanted.removeAll(new TreeSet<>(furtherLogs));
    int context =
        (int) wanted.stream().filter(i -> rows.get(i).weight().compareTo(Weight.IDLE) < 0).count();
    wanted.addAll(context, furtherLogs);
    SortedSet<Integer> shown = new TreeSet<>();
    for (int index : wanted.subList(0, Math.min(wanted.size(), MOST_LINES))) {
      shown.add(index);
      if (shown.size() > 1 && lines(shown.stream().map(rows::get).toList()).size() > MOST_LINES) {
        shown.remove(index);
      }
    }
    return lines(shown.stream().map(rows::get).toList());
  }

  private List<String> lines(List<Row> shown) {
    List<String> files = shown.stream().map(row -> row.place().file()).toList();
    String file = // the rows name the other files, so this one saves most room
        files.stream()
            .max(Comparator.comparing(name -> name.length() * Collections.frequency(files, name)))
            .orElse("");
    List<String> lines = new ArrayList<>();
    lines.add(
        "Inside "
            + trace.node()
            + (file.isEmpty() ? "" : ", with the lines of " + file)
            + (shown.size() < rows.size()
                ? " (" + shown.size() + " of " + rows.size() + " rows):"
                : ":"));
    int times = shown.stream().mapToInt(row -> row.seconds().length()).max().orElse(1);
    int mostTitle = Math.max(LEAST_TITLE, width - BESIDE_TITLE);
    List<String> events = new ArrayList<>();
    int column = 0;
    for (int i = 0; i < shown.size(); i++) {
      Row row = shown.get(i);
      boolean isFirst = i == 0 || shown.get(i - 1).event() != row.event();
      events.add(
          isFirst
              ? ("  %" + times + "s s  %s").formatted(row.seconds(), title(row, mostTitle))
              : "");
      column = Math.max(column, events.get(i).length() + 2 + label(row, file).length());
    }
    for (int i = 0; i < shown.size(); i++) {
      String label = label(shown.get(i), file);
      String gap = " ".repeat(column - events.get(i).length() - label.length());
      wrap(events.get(i) + gap + label + "  ", shown.get(i).text(), lines);
    }
    trace
        .mark()
        .ifPresent(
            mark -> {
              String name = mark.file().getFileName().toString();
              String place = (name.equals(file) ? "" : name + ":") + mark.line();
              lines.add(Words.cut("> " + place + "  " + mark.code(), width));
              wrap("  ", mark.sentence(), lines);
            });
    return lines;
  }

  /** Adds a text in at most two lines. */
  private void wrap(String head, String text, List<String> lines) {
    int room = Math.max(1, width - head.length());
    int end = text.length() <= room ? text.length() : Math.max(0, text.lastIndexOf(' ', room));
    lines.add((head + text.substring(0, end)).stripTrailing());
    if (end < text.length()) {
      String rest =
          Words.cut(text.substring(end).strip(), width - Math.min(head.length(), LEAST_INDENT));
      lines.add(" ".repeat(Math.min(head.length(), width - rest.length())) + rest);
    }
  }

  /** A long title keeps its end, which says who sent a message, and how often. */
  private String title(Row row, int most) {
    String title = (isOwn(row) ? "" : "in " + row.node() + ": ") + row.title();
    title = title.length() > most ? title.replace(" from a client", "") : title;
    int end = title.contains(" from ") ? title.lastIndexOf(" from ") : title.lastIndexOf(" (");
    String kept = end > 0 ? title.substring(end) : "";
    String start = title.substring(0, title.length() - kept.length());
    return Words.cut(start, Math.max(LEAST_TITLE / 2, most - kept.length())) + kept;
  }

  private static String label(Row row, String file) {
    Place place = row.place();
    String other = place.file().equals(file) ? "" : place.file().replace(".java", ":");
    return (row.weight() == Weight.MARKED ? "> " : "")
        + (place.isKnown() ? other + place.line() : "");
  }

  private boolean isOwn(Row row) {
    return row.node().equals(trace.node());
  }
}
