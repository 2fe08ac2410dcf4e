package glomers.workbench.diagnosis;

import glomers.workbench.finding.Phrases;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Line;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The error at the end of a node's log. Immutable.
 *
 * @param fingerprint a key for grouping similar errors. It combines the error's text, source
 *     location and root cause; numbers and ids in the text are ignored
 */
public record LastError(String fingerprint, String quote) {
  /** Returns the error at the end of the log, if any, ignoring errors caused by Ctrl-C. */
  public static Optional<LastError> of(Stderr stderr) {
    ShortLog end = tailBeforeShutdown(stderr.lines());
    return end.lastError(LastError::isError)
        .map(
            at ->
                new LastError(
                    fingerprintOf(end, at), ShortLog.of(end.lines()).quote(LastError::isError)));
  }

  /**
   * Returns the end of the log without the output caused by Ctrl-C. Lines that record sent messages
   * are kept, because they show that the node continued to work after an error.
   */
  private static ShortLog tailBeforeShutdown(List<String> log) {
    List<String> untilInterrupt = log.subList(0, Math.min(log.size(), indexOfInterrupt(log) + 1));
    // Output caused by Ctrl-C may fill the log's tail, so retry with ever longer tails.
    for (int maxLines = ShortLog.DEFAULT_LINES; ; maxLines *= 10) {
      List<String> end = ShortLog.withSent(untilInterrupt, maxLines).lines();
      List<String> lines = dropShutdownErrors(end);
      if (end.size() < maxLines || lines.size() > ShortLog.DEFAULT_LINES / 2) {
        return new ShortLog(lines);
      }
    }
  }

  private static String fingerprintOf(ShortLog log, int error) {
    String cause = log.rootCause(error).map(at -> withLocation(log.lines(), at)).orElse("");
    return Phrases.wordsAndPlace(withLocation(log.lines(), error) + cause);
  }

  private static String withLocation(List<String> lines, int error) {
    return lines.get(error) + frameAbove(lines, error).orElseGet(() -> detailBelow(lines, error));
  }

  /** Returns the index of the first line that reports Ctrl-C, or else the number of lines. */
  private static int indexOfInterrupt(List<String> lines) {
    return (int) lines.stream().takeWhile(line -> !Languages.matches(Line.INTERRUPT, line)).count();
  }

  /** Whether line {@code i} matches an error pattern or is the last line of a Python traceback. */
  private static boolean isError(List<String> lines, int i) {
    return Stream.of(Line.ERROR, Line.NO_HANDLER)
            .anyMatch(kind -> Languages.matches(kind, lines.get(i)))
        || (!lines.get(i).startsWith(" ") && frameAbove(lines, i).isPresent());
  }

  /** Removes the trailing errors that Ctrl-C caused, and any errors chained to them. */
  private static List<String> dropShutdownErrors(List<String> lines) {
    int end = indexOfInterrupt(lines);
    for (int i = end - 1; i >= Math.max(0, end - ShortLog.MAX_LINES_AFTER_ERROR); i--) {
      boolean leadsToShutdown =
          i + 1 == end && end < lines.size() && belongToSameError(lines.get(i), lines.get(end));
      end = leadsToShutdown || Languages.matches(Line.SHUTDOWN_ERROR, lines.get(i)) ? i : end;
    }
    return lines.subList(0, end);
  }

  private static boolean belongToSameError(String line, String next) {
    return line.matches(".*:|\\s.*")
        || Languages.matches(Line.PREAMBLE, line)
        || next.startsWith("at ")
        || Stream.of(Line.CAUSE, Line.CHAIN).anyMatch(kind -> Languages.matches(kind, next));
  }

  private static Optional<String> frameAbove(List<String> lines, int error) {
    return Stream.iterate(error - 1, i -> i >= 0 && lines.get(i).startsWith(" "), i -> i - 1)
        .map(lines::get)
        .filter(line -> Languages.matches(Line.ABOVE_ERROR, line))
        .findFirst();
  }

  /** Returns a later line that helps identify the error, usually by its location; "" if none. */
  private static String detailBelow(List<String> lines, int error) {
    String wanted = lines.get(error).endsWith(":") ? ".*" : ".*(\\.[a-z]+|/[\\w-]+):\\d+.*";
    return lines.stream()
        .skip(error + 1L)
        .filter(line -> line.matches(wanted))
        .findFirst()
        .orElse("");
  }
}
