package glomers.workbench.trace;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.finding.Storm;
import glomers.workbench.program.SourceFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a program's code did in a failing run. Immutable.
 *
 * @param passages the events of all nodes, in the order in which they began; empty if tracing
 *     failed
 * @param lap what the lap of a message storm shows, if the selected events are such a lap
 * @param problem the reason why tracing failed; empty if it succeeded
 */
public record Trace(
    List<Passage> passages,
    Optional<Mark> mark,
    Optional<Lap> lap,
    List<SourceFile> sources,
    String problem) {
  /**
   * What keeps a message storm going.
   *
   * @param isTimed whether a timer or a timeout does, rather than messages alone
   * @param isWholeCause whether the lap alone explains why there are so many messages
   */
  public record Lap(String conclusion, boolean isTimed, boolean isWholeCause) {}

  /** The importance of a row, highest first. Low ranks are dropped first if space is short. */
  public enum Rank {
    MARKED,
    /** The row shows why its event matters to the failure. */
    KEY,
    LOG,
    /** The row involves the lost value, or decided what happened to it. */
    VALUE,
    CONTEXT,
    /** The row is a minor detail. It appears on the HTML page, but rarely on the terminal. */
    ASIDE
  }

  /**
   * The line that decided the failure. The line itself may be correct: the mistake may be in the
   * code that led to it, or in missing code.
   *
   * @param code the source text of the line
   * @param sentence the explanation of why the line is marked
   */
  public record Mark(Path file, int line, String code, String sentence) {}

  /**
   * The description of one event and of what the program did while handling it.
   *
   * @param seconds the event's start time, in seconds since client operations began
   * @param lines the source lines executed during the event
   * @param order the event's position among those selected to explain the failure, 0 being the most
   *     important; {@link Integer#MAX_VALUE} if it was not selected
   */
  public record Passage(
      String node,
      String seconds,
      String title,
      List<Row> rows,
      List<SourceLocation> lines,
      int order) {
    static final int NOT_SELECTED = Integer.MAX_VALUE;

    public boolean isSelected() {
      return order != NOT_SELECTED;
    }
  }

  /**
   * The description of one thing that a source line did during an event.
   *
   * @param callers the call sites to print with this row, innermost first
   * @param movesValue whether the source line added the lost value to a field or removed it from
   *     one
   */
  public record Row(
      SourceLocation location,
      String text,
      List<SourceLocation> callers,
      Rank rank,
      boolean movesValue) {
    /**
     * Returns a suffix naming up to two callers, or an empty string if there are none. Callers in
     * {@code file} are shown by line number only.
     */
    public String describeCallers(String file) {
      return callers.isEmpty()
          ? ""
          : callers.stream()
              .limit(2)
              .map(at -> (at.isKnown() && at.file().equals(file) ? "line " : "") + at.label(file))
              .collect(Collectors.joining(" and ", " (via ", ")"));
    }
  }

  static Trace missing(String problem) {
    return new Trace(List.of(), Optional.empty(), Optional.empty(), List.of(), problem);
  }

  /** Removes from a storm's finding the guess that the lap replaces, and advice that it refutes. */
  public Finding reword(Finding finding) {
    return lap.filter(Lap::isWholeCause).isPresent() && finding.subject() instanceof Storm storm
        ? finding.withMessage(storm.facts() + (lap.get().isTimed ? storm.retryAdvice() : ""))
        : finding;
  }

  /** Returns the passages that are shown on a terminal of {@code width} columns. */
  public List<Passage> shownPassages(int width) {
    return new TraceText(this, width).shownPassages();
  }

  /**
   * Formats this trace for the terminal, in at most 20 lines.
   *
   * @param width the maximum line width, in columns
   */
  public List<String> lines(int width) {
    return problem.isEmpty()
        ? new TraceText(this, width).lines()
        : List.of(Descriptions.truncate("No trace: " + problem + ".", width));
  }
}
