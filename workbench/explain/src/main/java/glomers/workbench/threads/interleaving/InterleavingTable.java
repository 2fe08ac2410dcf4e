package glomers.workbench.threads.interleaving;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.instrumentation.AccessKind;
import glomers.workbench.instrumentation.Site;
import glomers.workbench.program.SourceLines;
import glomers.workbench.text.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Formats a run as a table of the program's source lines, with a column for each call. Immutable.
 *
 * @param failure the failure that the table explains
 */
record InterleavingTable(
    ScheduledRun run, InterleavingFailure failure, List<Site> sites, SourceLines source) {
  /** Non-conflicting accesses may also be shown if a run has at most this many distinct lines. */
  private static final int FEW_LINES = 14;

  List<String> lines() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(row("", run.names()::get));
    List<TableLine> all = tableLines();
    Function<SourceLocation, String> label = label();
    for (TableLine line : all) {
      rows.add(row(rows.size(), thread -> thread == line.thread ? line.text(all, label) : ""));
    }
    List<TableLine> overlapLines = overlapLines();
    if (!overlapLines.isEmpty()) {
      rows.add(row(rows.size(), thread -> textOf(overlapLines, thread, label)));
    }
    exceptionRow(all, label).ifPresent(rows::add);
    return rows.size() == 1 ? source.quote(failure.locations()) : Columns.ofTexts(rows);
  }

  /** Returns the distinct source locations of the table's lines. */
  List<SourceLocation> locations() {
    return Stream.concat(tableLines().stream(), overlapLines().stream())
        .map(TableLine::location)
        .distinct()
        .toList();
  }

  /** Returns a formatter for locations, which omits the file name if all lines share one file. */
  private Function<SourceLocation, String> label() {
    List<String> files = locations().stream().map(SourceLocation::file).distinct().toList();
    return at -> files.equals(List.of(at.file())) ? at.label(at.file()) : at.toString();
  }

  private static String textOf(
      List<TableLine> overlapLines, int thread, Function<SourceLocation, String> label) {
    return overlapLines.stream()
        .filter(line -> line.thread == thread)
        .findFirst()
        .map(line -> line.text(List.of(), label))
        .orElse("");
  }

  /** Returns a row for the line at which a handler threw, unless that line is already shown. */
  private Optional<List<String>> exceptionRow(
      List<TableLine> all, Function<SourceLocation, String> label) {
    if (failure.failedCall().isEmpty() || failure.locations().isEmpty()) {
      return Optional.empty();
    }
    int thread = run.names().indexOf(failure.failedCall());
    SourceLocation thrownAt = failure.locations().get(0);
    return source
        .codeAt(thrownAt)
        .filter(code -> all.stream().noneMatch(line -> line.location().equals(thrownAt)))
        .map(code -> label.apply(thrownAt) + "  " + code + "  // throws the exception")
        .map(text -> row(all.size() + 1, column -> column == thread ? text : ""));
  }

  private List<String> row(Object number, IntFunction<String> textOf) {
    return Stream.concat(
            Stream.of("%2s".formatted(number)),
            IntStream.range(0, run.names().size()).mapToObj(textOf))
        .toList();
  }

  private Optional<OverlappingAccess> overlap() {
    return failure.kind() == FindingKind.RACE ? run.overlap() : Optional.empty();
  }

  /** If the failure is an {@link OverlappingAccess}, returns the lines of its two accesses. */
  private List<TableLine> overlapLines() {
    return overlap().stream()
        .flatMap(overlap ->
            Stream.of(
                lineOf(overlap.waitingThread(), overlap.waitingSite()),
                lineOf(overlap.runningThread(), overlap.runningSite())))
        .toList();
  }

  private TableLine lineOf(int thread, int site) {
    return TableLine.of(thread, sites.get(site), SourceLocation.NONE, source);
  }

  private List<TableLine> tableLines() {
    List<ExecutedLine> executed =
        run.lines()
            .subList(0, overlap().map(OverlappingAccess::linesExecuted).orElse(run.lines().size()));
    boolean[] conflicting = Conflicts.conflictingPoints(run.points());
    long count =
        executed.stream()
            .map(line -> List.of(line.thread, sites.get(line.site).location()))
            .distinct()
            .count();
    List<TableLine> all = new ArrayList<>();
    for (ExecutedLine line : executed) {
      Site site = sites.get(line.site);
      boolean isShown =
          line.point < 0
              || conflicting[line.point]
              || line.isOldValue
              || (count <= FEW_LINES && site.access() != AccessKind.READ);
      if (!isShown) {
        continue;
      }
      TableLine next = TableLine.of(line.thread, site, line.caller, source);
      if (all.isEmpty() || !all.getLast().isSame(next)) {
        all.add(next);
      }
      all.getLast().add(line, site);
    }
    List<TableLine> withOverlap = Stream.concat(all.stream(), overlapLines().stream()).toList();
    return all.stream().filter(line -> !isRedundant(line, withOverlap)).toList();
  }

  /** Whether this table row has no note, and its thread's next row shows the same source line. */
  private static boolean isRedundant(TableLine line, List<TableLine> all) {
    return line.hasNoAnnotation()
        && all.stream()
            .skip(all.indexOf(line) + 1L)
            .filter(later -> later.thread == line.thread)
            .findFirst()
            .filter(later -> later.isSame(line))
            .isPresent();
  }

  /**
   * Returns a sentence that explains why a thread saw a partly initialised object. Returns an empty
   * string if no thread saw such an object.
   */
  String unsafePublicationNote() {
    return run.lines().stream()
        .filter(line -> !line.publishingField.isEmpty())
        .findFirst()
        .map(line ->
            ". `%s` isn't volatile, so a thread may see the new object before its fields are set"
                .formatted(line.publishingField))
        .orElse("");
  }
}
