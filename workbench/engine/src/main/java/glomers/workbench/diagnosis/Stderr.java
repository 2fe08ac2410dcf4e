package glomers.workbench.diagnosis;

import glomers.workbench.cluster.JavaTrace;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.LoggedException.Source;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.program.language.Language;
import glomers.workbench.program.language.Languages;
import glomers.workbench.program.language.Trait.Line;
import glomers.workbench.program.language.Trait.Quirk;
import glomers.workbench.text.JvmOptionsFilter;
import glomers.workbench.text.Printable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A node's output on STDERR, with methods to search it for errors and stack traces. Immutable.
 *
 * @param languages the programming languages whose log formats are recognised
 */
public record Stderr(List<String> lines, List<Language> languages) {
  /** The maximum number of bytes read from the beginning of a log. */
  private static final int FIRST_BYTES = 16 << 20;

  /**
   * The maximum number of bytes read from the end of a log. It is large because Go prints the
   * stacks of all goroutines.
   */
  private static final int LAST_BYTES = 1 << 20;

  private static final int MAX_QUOTED_CHARS = 120;

  /**
   * The maximum number of lines between a stack trace and the error below it. Other threads may log
   * in between.
   */
  private static final int MAX_LINES_BEFORE_ERROR = 100;

  /**
   * A log line that matched one of a language's patterns.
   *
   * @param trace the stack trace directly below the matched line
   * @param rest all lines below the matched line
   */
  record Event(Language language, Matcher line, Stderr trace, Stderr rest) {
    Optional<String> group(String name) {
      return Language.group(line, name);
    }

    /**
     * Finds the line below this one that names the exception. If exceptions are chained, finds the
     * last exception. The result's {@code trace} holds the lines in between.
     */
    Optional<Event> error() {
      Optional<Event> last = Optional.empty();
      // Languages such as Python print an error below its frames, so start at the first frame. Any
      // error above that frame comes from another thread.
      int start = language.has(Quirk.INNERMOST_LAST) ? rest.frameFrom(0) : 0;
      int end = trace.lines.size() + MAX_LINES_BEFORE_ERROR;
      for (int i = start; i < Math.min(end, rest.lines.size()); i++) {
        Optional<Matcher> name = language.match(Line.THREAD_ERROR, rest.lines.get(i));
        if (name.isPresent()) {
          last = Optional.of(new Event(language, name.get(), rest.upTo(i), rest));
          i = rest.chainAfter(i).orElse(rest.lines.size());
          end = i + MAX_LINES_BEFORE_ERROR;
        }
      }
      return last;
    }

    /** Returns the frames of this event's stack trace, innermost first. */
    List<Frame> frames() {
      List<Frame> frames = new ArrayList<>();
      String above = "";
      for (String next : trace.lines) {
        String frame =
            language.match(Line.LOCATION_BELOW_CALL, next).isPresent() ? above + "\n" + next : next;
        boolean isOwn = language.match(Line.LIBRARY_FRAME, frame).isEmpty();
        language.match(Line.FRAME, frame).ifPresent(match -> frames.add(Frame.of(match, isOwn)));
        above = next;
      }
      if (language.has(Quirk.INNERMOST_LAST)) {
        Collections.reverse(frames);
      }
      return frames;
    }

    /** Returns the distinct frame locations in the program's own code, innermost first. */
    List<SourceLocation> ownLocations() {
      return frames().stream().filter(Frame::isOwn).map(Frame::location).distinct().toList();
    }
  }

  /**
   * A frame of a stack trace.
   *
   * @param function the function's name, qualified by its class or package; empty if unknown
   * @param location the file name and line number, such as {@code main.go:41}
   * @param isOwn whether the frame is in the program's own code rather than in a library
   */
  record Frame(String function, SourceLocation location, boolean isOwn) {
    static Frame of(Matcher frame, boolean isOwn) {
      String function = Language.group(frame, "function").orElse("").replaceAll("^.*/|[(*)]", "");
      int dot = function.lastIndexOf('.', function.lastIndexOf('.') - 1);
      SourceLocation location = SourceLocation.of(frame.group("file"), frame.group("line"));
      return new Frame(function.substring(dot + 1), location, isOwn);
    }
  }

  public static Stderr of(List<String> lines) {
    return new Stderr(lines, Languages.ALL);
  }

  /** Reads the beginning of a log file. The result has no lines if the file can't be read. */
  public static Stderr beginning(Path log) {
    return read(log, 0, FIRST_BYTES);
  }

  /** Reads the end of a log file. The result has no lines if the file can't be read. */
  public static Stderr end(Path log) {
    return read(log, Math.max(0, log.toFile().length() - LAST_BYTES), LAST_BYTES);
  }

  private static Stderr read(Path log, long from, int bytes) {
    try (InputStream in = new FileInputStream(log.toFile())) {
      in.skipNBytes(from);
      return of(JvmOptionsFilter.text(in.readNBytes(bytes)).lines().toList());
    } catch (IOException e) {
      return of(List.of()); // a node that never started has no log, so treat the log as empty
    }
  }

  /** Returns an event for each line of the given kind, in log order. */
  Stream<Event> events(Line kind) {
    Stderr narrowed =
        new Stderr(lines, languages.stream().filter(language -> language.has(kind)).toList());
    return IntStream.range(0, lines.size())
        .mapToObj(i -> narrowed.event(kind, i))
        .filter(Optional::isPresent)
        .map(Optional::get);
  }

  Optional<Event> first(Line kind) {
    return events(kind).findFirst();
  }

  private Optional<Event> event(Line kind, int index) {
    for (Language language : languages) {
      Optional<Matcher> match = language.match(kind, lines.get(index));
      if (match.isPresent()) {
        int end = index + 1;
        while (isInTrace(end) && language.match(kind, lines.get(end)).isEmpty()) {
          end++;
        }
        Stderr rest = new Stderr(lines.subList(index + 1, lines.size()), List.of(language));
        return Optional.of(new Event(language, match.get(), rest.upTo(end - index - 1), rest));
      }
    }
    return Optional.empty();
  }

  private Stderr upTo(int end) {
    return new Stderr(lines.subList(0, end), languages);
  }

  /** Finds where the next stack trace starts, if it is chained to the error at {@code index}. */
  private OptionalInt chainAfter(int index) {
    int frame = frameFrom(index);
    // A line such as "During handling of the above exception" links two errors. It refers to the
    // nearest error above it, so stop searching at the next error.
    IntStream own =
        IntStream.range(index + 1, frame).takeWhile(i -> event(Line.ERROR, i).isEmpty());
    return own.filter(i -> event(Line.CHAIN, i).isPresent()).map(chain -> frame).findFirst();
  }

  /**
   * Returns the index of the first frame at or after {@code index}, or {@code index} if no frame is
   * nearby.
   */
  private int frameFrom(int index) {
    IntStream near = IntStream.range(index, Math.min(lines.size(), index + MAX_LINES_BEFORE_ERROR));
    return near.filter(i -> event(Line.FRAME, i).isPresent()).findFirst().orElse(index);
  }

  /**
   * Whether the line at {@code index} could belong to a stack trace. In every language, such a line
   * is either indented or followed by an indented line.
   */
  private boolean isInTrace(int index) {
    return index < lines.size()
        && !lines.get(index).isBlank()
        && (isIndented(index) || isIndented(index + 1));
  }

  private boolean isIndented(int index) {
    return index < lines.size() && lines.get(index).matches("\\s.*");
  }

  /**
   * Returns the exceptions that terminated a thread or a task, and those that the workbook's
   * library caught. They are easy to miss because the process survives: a node whose retry thread
   * has died looks healthy until a message is lost.
   */
  public List<LoggedException> exceptions(String node) {
    return LoggedException.reconciled(
        Stream.concat(
                new Stderr(ErrorGroups.flattened(lines), languages)
                    .events(Line.THREAD_END)
                    .flatMap(end -> parseException(end, node).stream()),
                LoggedException.in(lines, node, OptionalLong.empty()).stream())
            .toList());
  }

  private static Optional<LoggedException> parseException(Event threadEnd, String node) {
    Optional<Event> error = threadEnd.error();
    Function<String, Optional<String>> group =
        name -> threadEnd.group(name).or(() -> error.flatMap(line -> line.group(name)));
    Optional<SourceLocation> location =
        group
            .apply("file")
            .map(file -> SourceLocation.of(file, group.apply("line").orElseThrow()))
            .or(() -> error.orElse(threadEnd).ownLocations().stream().findFirst());
    String text = group.apply("text").map(message -> " (" + message + ")").orElse("");
    Source source = threadEnd.group("task").isPresent() ? Source.TASK : Source.THREAD;
    Optional<String> cause =
        threadEnd.language == Languages.JAVA
            ? new JavaTrace(threadEnd.rest.lines).cause()
            : Optional.empty();
    return (threadEnd.language.has(Quirk.PANICS) ? Optional.of("a panic") : group.apply("name"))
        .map(name -> Printable.text(name + text, MAX_QUOTED_CHARS))
        .map(
            what ->
                new LoggedException(
                    node, OptionalLong.empty(), source, "", what, location, cause, true));
  }

  /** Returns the first race reported by the program's own race detector, such as Go's. */
  public Optional<Finding> race(String node) {
    String text = "%s's own race detector reports a race%s. The two accesses are not synchronised";
    return first(Line.RACE)
        .map(
            race ->
                race.rest
                    .events(Line.RACE_ACCESS)
                    .limit(2)
                    .flatMap(Stderr::describeAccess)
                    .toList())
        .map(both -> both.isEmpty() ? "" : ": " + String.join(", and ", both))
        .map(
            where ->
                new Finding(FindingKind.DATA_RACE, Optional.of(node), text.formatted(node, where)));
  }

  private static Stream<String> describeAccess(Event access) {
    String what = access.line.group("what").toLowerCase(Locale.ROOT);
    return access.ownLocations().stream().limit(1).map(location -> "a " + what + " at " + location);
  }
}
