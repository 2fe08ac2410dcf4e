package glomers.workbench.diagnosis;

import glomers.workbench.cluster.LoggedException.Thrown;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.ProgramFrames;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The stack trace of a Java exception in a log. Immutable.
 *
 * @param lines the rest of the log, below the line that names the exception
 */
record JavaTrace(List<String> lines) {
  private static final Pattern FRAME =
      Pattern.compile("(?U)\\s+at (?:.*/)?([\\w.$]+)\\.([\\w$<>]+)\\((.+?)(?::(\\d+))?\\)");

  /**
   * Matches the first line of an exception. A class name without a package does not match, because
   * it may just be part of a multi-line message.
   */
  private static final Pattern EXCEPTION =
      Pattern.compile("(?U)Exception in thread .*|\\w+\\.[\\w.$]*(Error|Exception)\\b.*");

  private static final Pattern CAUSE =
      Pattern.compile("(?U)Caused by:(?: (?:[\\w.$]*[.$])?(?<name>\\w+))?.*");

  /** The maximum number of continuation lines in an exception's message. */
  private static final int MAX_MESSAGE_LINES = 20;

  /** Returns the source location of the innermost frame in the program's own code. */
  Optional<SourceLocation> place() {
    for (String line : lines.subList(messageLines(), lines.size())) {
      Matcher frame = FRAME.matcher(line);
      if (!frame.matches()) {
        break;
      }
      int number = frame.group(4) == null ? -1 : Integer.parseInt(frame.group(4));
      StackTraceElement[] one = {
        new StackTraceElement(frame.group(1), frame.group(2), frame.group(3), number)
      };
      Optional<SourceLocation> location = ProgramFrames.innermostLine(one);
      if (location.isPresent()) {
        return location; // parsing the other frames is slow, and a timer may throw at each tick
      }
    }
    return Optional.empty();
  }

  /** Counts the leading lines that continue the exception's message. */
  private int messageLines() {
    return (int) lines.stream().limit(MAX_MESSAGE_LINES).takeWhile(JavaTrace::isMessage).count();
  }

  private static boolean isMessage(String line) {
    return !FRAME.matcher(line).matches()
        && !EXCEPTION.matcher(line).matches()
        && !CAUSE.matcher(line).matches()
        && !LibraryLog.beginsFailure(line);
  }

  /** Returns the root cause, if any, without its message. */
  Optional<Thrown> cause() {
    // Only the exception's message and its indented frames can precede its cause.
    if (lines.stream()
        .filter(line -> line.isEmpty() || !Character.isWhitespace(line.charAt(0)))
        .limit(MAX_MESSAGE_LINES + 1)
        .noneMatch(line -> line.startsWith("Caused by:"))) {
      return Optional.empty(); // much quicker than the patterns below
    }
    Optional<String> name = Optional.empty();
    Optional<SourceLocation> location = Optional.empty();
    int messageEnd = MAX_MESSAGE_LINES;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      Matcher cause = CAUSE.matcher(line);
      if (cause.matches()) {
        name = Optional.ofNullable(cause.group("name"));
        location = Optional.empty();
        messageEnd = i + MAX_MESSAGE_LINES;
      } else if (i < messageEnd && FRAME.matcher(line).matches()) {
        location = new JavaTrace(lines.subList(i, lines.size())).place();
        messageEnd = i;
      } else if (!line.matches("\\s.*") && (i >= messageEnd || EXCEPTION.matcher(line).matches())) {
        break;
      }
    }
    return name.isPresent() ? Optional.of(new Thrown(name.get(), "", location)) : Optional.empty();
  }
}
