package glomers.workbench.diagnosis;

import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Turns the trace of a group of errors, such as Python's, into an ordinary one. */
final class ErrorGroups {
  private ErrorGroups() {}

  /**
   * The same log, in which each group has its own frames, and then the trace of its first error.
   * The other errors are left out, and so is what other threads logged before the first one ended.
   */
  static List<String> flattened(List<String> log) {
    List<String> lines = new ArrayList<>();
    int group = -1; // where the last group begins
    boolean inFirst = false; // whether the first error of that group has yet to end
    for (String line : log) {
      if (Languages.is(Line.GROUP, line)) {
        group = lines.size();
        inFirst = true;
      } else if (group < 0) {
        lines.add(line);
      } else if (Languages.is(Line.NEXT_IN_GROUP, line)) {
        inFirst = false;
      } else if (Languages.is(Line.FIRST_IN_GROUP, line)) {
        // Only the group's name and notes stand between its frames and this line.
        while (inFirst && lines.size() > group && !lines.get(lines.size() - 1).startsWith(" ")) {
          lines.remove(lines.size() - 1);
        }
      } else if (inFirst) {
        text(line).ifPresent(lines::add);
      } else if (text(line).isEmpty()) {
        lines.add(line);
      }
    }
    return lines;
  }

  /** A line of a group's trace without its margin; empty for any other line. */
  static Optional<String> text(String line) {
    return Languages.PYTHON.match(Line.IN_GROUP, line).map(match -> match.group("text"));
  }
}
