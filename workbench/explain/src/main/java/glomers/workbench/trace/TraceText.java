package glomers.workbench.trace;

import glomers.workbench.finding.Phrases;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.text.Lines;
import glomers.workbench.trace.Trace.Passage;
import glomers.workbench.trace.Trace.Rank;
import glomers.workbench.trace.Trace.Row;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Formats a trace for the terminal, showing the key events with as many rows as fit. */
final class TraceText {
  private static final int MAX_LINES = 20;

  /** The maximum number of the program's log messages that get priority when space is short. */
  private static final int MAX_PRIORITY_LOGS = 3;

  /** With more events of a lap, there would be no room for what the program does in them. */
  private static final int MAX_LAP_EVENTS = 5;

  private static final int MIN_WIDTH = 50;

  private final Trace trace;
  private final int width;
  private final List<Passage> keyEvents; // in chronological order
  private final List<CandidateRow> shown = new ArrayList<>();
  private final long logRowCount;

  /**
   * A row of the trace that competes with other rows for the limited space on the terminal.
   *
   * @param row an index into {@code event.rows()}; -1 if the event has no rows
   */
  private record CandidateRow(Passage event, int row, Rank rank) {
    Row get() {
      return event.rows().get(row);
    }
  }

  TraceText(Trace trace, int width) {
    this.trace = trace;
    this.width = Math.max(width, MIN_WIDTH);
    keyEvents = trace.passages().stream().filter(Passage::isSelected).toList();
    logRowCount =
        trace.passages().stream()
            .flatMap(event -> event.rows().stream())
            .filter(row -> row.rank() == Rank.LOG)
            .count();
    List<CandidateRow> candidates = candidates();
    for (CandidateRow next : candidates) {
      shown.add(next);
      if (shown.size() > 1 && lines().size() > MAX_LINES) {
        shown.remove(shown.size() - 1);
      }
    }
    candidates.stream()
        .filter(row -> row.row >= 0 && row.get().movesValue() && !shown.contains(row))
        .forEach(this::showInsteadOfOthers);
  }

  /** Shows the given row by hiding others. Does nothing if that would not free enough space. */
  private void showInsteadOfOthers(CandidateRow moving) {
    List<CandidateRow> before = List.copyOf(shown);
    List<CandidateRow> others =
        shown.stream()
            .filter(row -> row.event.order() == moving.event.order() || row.rank != Rank.KEY)
            .filter(row -> row.rank != Rank.MARKED && !row.get().movesValue())
            .toList();
    shown.add(moving);
    for (int i = others.size() - 1; i >= 0; i--) {
      shown.remove(others.get(i));
      if (lines().size() <= MAX_LINES) {
        return;
      }
    }
    shown.clear();
    shown.addAll(before);
  }

  /** Returns the rows in priority order: the main row of each event, then the rest by rank. */
  private List<CandidateRow> candidates() {
    List<CandidateRow> candidates = new ArrayList<>();
    int logsSeen = 0;
    for (Passage event : keyEvents.stream().sorted(Comparator.comparing(Passage::order)).toList()) {
      List<CandidateRow> rows = new ArrayList<>();
      for (int i = event.rows().size() - 1; i >= 0; i--) {
        Rank rank = event.rows().get(i).rank();
        rows.add(
            new CandidateRow(
                event, i, rank == Rank.LOG && ++logsSeen > MAX_PRIORITY_LOGS ? Rank.VALUE : rank));
      }
      CandidateRow first =
          rows.stream()
              .min(
                  Comparator.comparing(
                      row -> row.get().rank() == Rank.LOG ? Rank.CONTEXT : row.rank))
              .orElse(new CandidateRow(event, -1, Rank.KEY));
      candidates.add(
          new CandidateRow(event, first.row, first.rank == Rank.MARKED ? Rank.MARKED : Rank.KEY));
      rows.stream()
          .filter(row -> row.row != first.row && row.rank != Rank.ASIDE)
          .limit(MAX_LINES)
          .forEach(candidates::add);
    }
    candidates.removeIf(row -> trace.lap().isPresent() && row.event.order() >= MAX_LAP_EVENTS);
    candidates.sort(Comparator.comparing(CandidateRow::rank));
    return candidates;
  }

  List<Passage> shownPassages() {
    return keyEvents.stream()
        .filter(event -> shown.stream().anyMatch(row -> row.event.order() == event.order()))
        .toList();
  }

  List<String> lines() {
    List<Row> rows = shown.stream().filter(row -> row.row >= 0).map(CandidateRow::get).toList();
    List<String> files = rows.stream().map(row -> row.location().file()).toList();
    // The heading names one file, and rows omit that name. Pick the file that saves the most space.
    String file =
        files.stream()
            .max(Comparator.comparing(name -> name.length() * Collections.frequency(files, name)))
            .orElse("");
    List<String> lines = new ArrayList<>();
    lines.add(
        "Inside the program"
            + (file.isEmpty() ? "" : " (line numbers refer to " + file + ")")
            + ":");
    int timeWidth =
        shownPassages().stream().mapToInt(event -> event.seconds().length()).max().orElse(1);
    int column =
        rows.stream()
            .mapToInt(row -> label(row, file).length() + 4)
            .reduce(timeWidth + 6, Math::max);
    int next = 0; // the index of the first key event that is neither shown nor reported as omitted
    for (Passage event : shownPassages()) {
      List<Passage> omitted = keyEvents.subList(next, keyEvents.indexOf(event));
      next += omitted.size() + 1;
      if (trace.lap().isPresent() && !omitted.isEmpty()) {
        String nodes = Phrases.some(omitted.stream().map(Passage::node).distinct().toList(), 5);
        lines.add("… %s omitted, on %s …".formatted(Phrases.count(omitted.size(), "event"), nodes));
      }
      String head = ("%" + timeWidth + "s s  ").formatted(event.seconds());
      lines.add(Descriptions.truncate(head + event.node() + ": " + event.title(), width));
      shown.stream()
          .filter(row -> row.event.order() == event.order() && row.row >= 0)
          .sorted(Comparator.comparing(CandidateRow::row))
          .map(CandidateRow::get)
          .forEach(row ->
              wrap(
                  ("%" + column + "s  ").formatted(label(row, file)),
                  row.text(),
                  row.describeCallers(file),
                  lines));
    }
    List<String> holders =
        trace.passages().stream()
            .filter(event -> event.rows().stream().anyMatch(Row::movesValue))
            .map(Passage::node)
            .distinct()
            .filter(node -> shownPassages().stream().noneMatch(event -> event.node().equals(node)))
            .toList();
    if (!holders.isEmpty()) {
      lines.add("The trace leaves out " + Phrases.some(holders, 5) + ", which had the value, too.");
    }
    trace
        .mark()
        .ifPresent(mark -> {
          String location =
              new SourceLocation(mark.file().getFileName().toString(), mark.line()).label(file);
          lines.add(Descriptions.truncate("> " + location + "  " + mark.code(), width));
          String caveat = " The bug may be here, in earlier code, or in code that is missing.";
          lines.addAll(
              Lines.wrapped(mark.sentence() + caveat, 2, width).indent(2).lines().toList());
        });
    if (trace.lap().isPresent()) {
      lines.addAll(Lines.wrapped(trace.lap().get().conclusion(), 0, width).lines().toList());
      Stream<Row> all = keyEvents.stream().flatMap(event -> event.rows().stream());
      if (rows.size() < all.filter(row -> row.rank() != Rank.ASIDE).count()) {
        lines.add("Some lines of this lap are omitted.");
      }
    } else if (rows.stream().filter(row -> row.rank() == Rank.LOG).count() < logRowCount) {
      lines.add("To see more log lines, open the report or use --log-stderr.");
    }
    return lines;
  }

  /** Appends a row to {@code lines}, truncating {@code text} so that the row fits on two lines. */
  private void wrap(String head, String text, String suffix, List<String> lines) {
    int available = Math.max(MIN_WIDTH / 2, width - head.length());
    if (text.length() + suffix.length() <= available) {
      lines.add(head + text + suffix);
      return;
    }
    int blank = text.length() <= available ? text.length() : text.lastIndexOf(' ', available);
    int breakAt = blank > 0 ? blank : available;
    String rest =
        Descriptions.truncate(
            text.substring(breakAt).strip(), Math.max(1, available - suffix.length()));
    lines.add(head + text.substring(0, breakAt));
    lines.add(" ".repeat(head.length()) + (rest + suffix).strip());
  }

  private static String label(Row row, String file) {
    return (row.rank() == Rank.MARKED ? "> " : "") + row.location().label(file);
  }
}
