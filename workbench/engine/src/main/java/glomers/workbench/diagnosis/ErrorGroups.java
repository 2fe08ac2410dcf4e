package glomers.workbench.diagnosis;

import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Converts the stack traces of error groups, such as Python's {@code ExceptionGroup}, into ordinary
 * stack traces.
 */
final class ErrorGroups {
  /**
   * The maximum number of lines between the report of a thread's death and its stack trace. Other
   * threads may log in between.
   */
  private static final int MAX_LINES_BEFORE_TRACE = 100;

  private ErrorGroups() {}

  /**
   * Returns the log with each error group reduced to the group's frames and its first error. Lines
   * from other threads are moved below the group. A group is kept only if it terminated a thread or
   * is chained to an earlier error.
   */
  static List<String> flattened(List<String> log) {
    List<String> lines = new ArrayList<>();
    List<String> interleavedLines = new ArrayList<>();
    int groupStart = -1; // the latest group starts at this index of the result
    boolean inFirstError = false; // a group is copied only up to the end of its first error
    for (String line : log) {
      if (Languages.matches(Line.GROUP, line)) {
        // Two threads may log groups at once, so a new group must not cut off the current one.
        inFirstError = inFirstError || awaitsTrace(lines);
        if (inFirstError) {
          lines.add(line);
        }
        groupStart = lines.size();
      } else if (groupStart < 0) {
        lines.add(line);
      } else if (Languages.matches(Line.NEXT_IN_GROUP, line)) {
        inFirstError = false;
        lines.addAll(interleavedLines);
        interleavedLines.clear();
      } else if (Languages.matches(Line.FIRST_IN_GROUP, line)) {
        // The group's first error starts here, so drop the group's name and notes just above it.
        while (inFirstError && lines.size() > groupStart && !isFrame(lines.get(lines.size() - 1))) {
          lines.remove(lines.size() - 1);
        }
      } else if (stripMargin(line).isEmpty()) {
        (inFirstError ? interleavedLines : lines).add(line);
      } else if (inFirstError) {
        lines.add(stripMargin(line).get());
      }
    }
    lines.addAll(interleavedLines);
    return lines;
  }

  /**
   * Whether a stack trace is expected next, because a recent line announced a thread's death or a
   * chained error.
   */
  private static boolean awaitsTrace(List<String> lines) {
    for (int i = lines.size() - 1; i >= Math.max(0, lines.size() - MAX_LINES_BEFORE_TRACE); i--) {
      String line = lines.get(i);
      if (Languages.matches(Line.THREAD_END, line) || Languages.matches(Line.CHAIN, line)) {
        return true;
      } else if (Languages.matches(Line.TRACE_HEADING, line)
          || Languages.matches(Line.GROUP, line)) {
        return false;
      }
    }
    return false;
  }

  private static boolean isFrame(String line) {
    return Languages.PYTHON.match(Line.FRAME, line).isPresent();
  }

  /** Strips the leading "|" from a line of a group's stack trace; empty for any other line. */
  static Optional<String> stripMargin(String line) {
    return Languages.PYTHON.match(Line.IN_GROUP, line).map(match -> match.group("text"));
  }
}
