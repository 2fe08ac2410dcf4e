package glomers.workbench.diagnosis;

import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Line;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A log as we quote it: without the frames of libraries. If a trace stands below its error, only
 * its first place in the program's own code is kept, so that the error is among the last lines.
 * Immutable.
 *
 * @param lines they are safe to print
 */
record ShortLog(List<String> lines) {
  /** An error that more lines follow was not the last thing that happened. */
  static final int MOST_AFTER_ERROR = 20;

  /** A place in a file. */
  private static final Pattern PLACE = Pattern.compile(".*[^:]:\\d+.*");

  /** What the usual libraries log for each message; %s stands for the verbs. */
  private static final String MESSAGE = "(?i)[-\\d/:.TZ ]*(%s) \\W.*";

  private static final Pattern RECEIVED = Pattern.compile(MESSAGE.formatted("Received"));
  private static final Pattern RECEIVED_OR_SENT =
      Pattern.compile(MESSAGE.formatted("Received|Sent"));

  private static final int QUOTED_LINES = 5;
  private static final int LINE_CHARS = 300;

  /** Shortens a log, and leaves out the messages that a library logged. */
  static ShortLog of(List<String> log) {
    return of(log, RECEIVED_OR_SENT);
  }

  /** The same, but with the messages that the node sent. */
  static ShortLog withSent(List<String> log) {
    return of(log, RECEIVED);
  }

  private static ShortLog of(List<String> log, Pattern leftOut) {
    List<String> lines =
        log.stream()
            .filter(line -> !line.isBlank() && !leftOut.matcher(line).matches())
            .map(line -> Printable.text(line, LINE_CHARS))
            .toList();
    List<String> kept = new ArrayList<>();
    boolean hasPlace = false; // whether a frame of the current trace was kept
    boolean inLibrary = false; // whether the line belongs to a library's frame that shows its code
    for (int i = 0; i < lines.size(); i++) {
      String line = withoutMargin(lines.get(i));
      boolean isPlace = i > 0 && Languages.is(Line.PLACE_BELOW, line);
      boolean isLibrary =
          Languages.is(Line.LIBRARY, isPlace ? lines.get(i - 1) + "\n" + line : line);
      inLibrary =
          Languages.is(Line.CODE_BELOW, line) ? isLibrary : inLibrary && line.startsWith("    ");
      if (inLibrary || (i + 1 < lines.size() && Languages.is(Line.PLACE_BELOW, lines.get(i + 1)))) {
        continue;
      }
      if (!isPlace && !Languages.is(Line.TRACE, line)) {
        kept.add(lines.get(i));
        hasPlace = false;
      } else if (!hasPlace && !isLibrary && PLACE.matcher(line).matches()) {
        kept.add(line.strip());
        hasPlace = true;
      }
    }
    return new ShortLog(kept);
  }

  private static String withoutMargin(String line) {
    return Languages.PYTHON.match(Line.IN_GROUP, line).map(it -> it.group("text")).orElse(line);
  }

  /** The index of the last error, if it is near the end. */
  Optional<Integer> last(BiPredicate<List<String>, Integer> isError) {
    Stream<Integer> upwards = Stream.iterate(lines.size() - 1, i -> i >= 0, i -> i - 1);
    return upwards.limit(MOST_AFTER_ERROR).filter(i -> isError.test(lines, i)).findFirst();
  }

  /** The last lines; an error that stands a little higher is quoted with what follows it. */
  String quote(BiPredicate<List<String>, Integer> isError) {
    int from =
        Math.max(0, Math.min(lines.size() - QUOTED_LINES, last(isError).orElse(lines.size())));
    String more = from + QUOTED_LINES < lines.size() ? "\n  ..." : "";
    return String.join("\n  ", lines.stream().skip(from).limit(QUOTED_LINES).toList()) + more;
  }
}
