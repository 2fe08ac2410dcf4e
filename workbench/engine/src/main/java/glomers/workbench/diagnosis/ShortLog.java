package glomers.workbench.diagnosis;

import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.LinePattern;
import glomers.workbench.program.language.Trait.Line;
import glomers.workbench.text.Printable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The end of a log, condensed for quoting. Library frames are removed. A stack trace printed below
 * an error is cut to one frame, so that the error still fits in the quotation. Immutable.
 *
 * @param lines the lines that were kept when the log was condensed, sanitised for printing
 */
record ShortLog(List<String> lines) {
  /**
   * How many lines at the end of a log are searched for an error. Earlier errors are ignored,
   * because the program kept running after them.
   */
  static final int MAX_LINES_AFTER_ERROR = 20;

  /** Matches a line that contains a source location, such as {@code main.go:41}. */
  private static final Pattern LOCATION = Pattern.compile(".*[^:]:\\d+.*");

  /** A regex for the "Sent ..." and "Received ..." lines that libraries log; %s is the verb. */
  private static final String MESSAGE = "(?i)[-\\d/:.TZ ]*(%s) \\W.*";

  private static final LinePattern RECEIVED =
      new LinePattern(Pattern.compile(MESSAGE.formatted("Received")));
  private static final LinePattern RECEIVED_OR_SENT =
      new LinePattern(Pattern.compile(MESSAGE.formatted("Received|Sent")));

  /** The number of lines kept by default: enough for an error near the end and its stack trace. */
  static final int DEFAULT_LINES = 100;

  private static final int QUOTED_LINES = 5;
  private static final String ELLIPSIS = "...";
  private static final int MAX_LINE_CHARS = 300;

  /** Condenses a log, omitting the lines that record sent and received messages. */
  static ShortLog of(List<String> log) {
    return of(log, RECEIVED_OR_SENT, DEFAULT_LINES);
  }

  /** Condenses a log like {@link #of(List)}, but keeps the lines that record sent messages. */
  static ShortLog withSent(List<String> log, int maxLines) {
    return of(log, RECEIVED, maxLines);
  }

  /**
   * Condenses a log to about {@code maxLines} lines. Scans backwards from the end, so that the rest
   * of a long log is never processed.
   */
  private static ShortLog of(List<String> log, LinePattern leftOut, int maxLines) {
    Iterator<String> upwards =
        reverseIndices(log)
            .map(log::get)
            .filter(line -> !line.isBlank() && leftOut.match(line).isEmpty())
            .map(line -> line.substring(0, Math.min(line.length(), MAX_LINE_CHARS + 1)))
            .iterator();
    Deque<String> kept = new ArrayDeque<>();
    Deque<String> trace = new ArrayDeque<>(); // collects the frames of one stack trace
    while (upwards.hasNext() && kept.size() < maxLines) {
      String next = upwards.next();
      String line = withoutMargin(next);
      if (Languages.matches(Line.LOCATION_BELOW_CALL, line) && upwards.hasNext()) {
        trace.push(upwards.next() + "\n" + line);
      } else if (Languages.matches(Line.TRACE, line)) {
        trace.push(line);
      } else if (Languages.matches(Line.CODE_BELOW, line)
          && Languages.matches(Line.LIBRARY_FRAME, line)) {
        while (!kept.isEmpty() && withoutMargin(kept.peek()).startsWith("    ")) {
          kept.pop(); // library frames are omitted, so omit their quoted source code too
        }
      } else {
        firstOwnLocation(trace).ifPresent(kept::push);
        trace.clear();
        kept.push(next);
      }
    }
    firstOwnLocation(trace).ifPresent(kept::push);
    return new ShortLog(kept.stream().map(line -> Printable.text(line, MAX_LINE_CHARS)).toList());
  }

  private static Stream<Integer> reverseIndices(List<String> lines) {
    return Stream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1);
  }

  private static String withoutMargin(String line) {
    return ErrorGroups.stripMargin(line).orElse(line);
  }

  private static Optional<String> firstOwnLocation(Deque<String> trace) {
    return trace.stream()
        .filter(frame -> !Languages.matches(Line.LIBRARY_FRAME, frame))
        .map(frame -> frame.substring(frame.indexOf('\n') + 1).strip())
        .filter(LOCATION.asMatchPredicate())
        .findFirst();
  }

  /** The index of the last error, if it is near the end. */
  Optional<Integer> lastError(BiPredicate<List<String>, Integer> isError) {
    return reverseIndices(lines)
        .limit(MAX_LINES_AFTER_ERROR)
        .filter(i -> isError.test(lines, i))
        .findFirst();
  }

  /** Given an error's line index, returns the line index of its root cause, if any. */
  Optional<Integer> rootCause(int error) {
    Optional<Integer> cause = Optional.empty();
    for (int i = error + 1; i < lines.size(); i++) {
      if (Languages.matches(Line.CAUSE, lines.get(i))) {
        cause = Optional.of(i);
      } else if (isLocation(i - 1) && !lines.get(i).matches("\\s.*")) {
        break; // this line is past the stack trace, so no more causes can follow
      }
    }
    return cause;
  }

  private boolean isLocation(int index) {
    // The pattern expects an indented frame, but frames are stored unindented, so add a space.
    return Languages.matches(Line.TRACE, " " + lines.get(index));
  }

  /**
   * Quotes the last few lines of the log. If an error occurs shortly before them, quotes that error
   * and its root cause instead.
   */
  String quote(BiPredicate<List<String>, Integer> isError) {
    Optional<Integer> error = lastError(isError);
    int from = Math.max(0, Math.min(lines.size() - QUOTED_LINES, error.orElse(lines.size())));
    int to = Math.min(lines.size(), from + QUOTED_LINES);
    Optional<Integer> cause = error.flatMap(this::rootCause);
    int causeEnd = cause.map(at -> Math.min(lines.size(), at + 2)).orElse(0);
    List<String> quoted = new ArrayList<>(lines.subList(from, causeEnd > to ? from + 2 : to));
    if (causeEnd > to) {
      quoted.add(ELLIPSIS);
      quoted.addAll(lines.subList(cause.get(), causeEnd));
    }
    if (Math.max(to, causeEnd) < lines.size()) {
      quoted.add(ELLIPSIS);
    }
    return String.join("\n  ", quoted);
  }
}
