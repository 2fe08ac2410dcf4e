package glomers.workbench.cluster;

import glomers.common.node.LogEntry;
import glomers.common.node.RpcException;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.finding.SourceLocation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * An exception that a program threw, as the log of its node has it. Immutable.
 *
 * @param time when, on the test's clock, in nanoseconds; a process logs no times
 * @param source what threw it
 * @param message the body of the message that a handler failed on; otherwise empty
 * @param exception the simple name of its class, and why a message was unreadable, if that caused
 *     it
 * @param place the innermost line of the program's source, such as {@code Node.java:12}
 * @param cause the last cause of a Java exception, with its place
 * @param ended whether it ended a thread, a task, or a timer task that had not set the next timer
 * @param quote the log's own report, if the exception is not one of Java; otherwise empty
 */
public record LoggedException(
    String node,
    OptionalLong time,
    Source source,
    String message,
    String exception,
    Optional<SourceLocation> place,
    Optional<String> cause,
    boolean ended,
    String quote) {

  /** The code of a program that threw an exception. */
  public enum Source {
    TIMER("timer task"),
    CALLBACK("RPC callback"),
    RPC("RPC"),
    HANDLER("handler"),
    TASK("task"),
    THREAD("thread");

    private final String words;

    Source(String words) {
      this.words = words;
    }
  }

  private static final Map<Class<?>, Source> SOURCES =
      Map.of(
          LogEntry.TimerFailed.class,
          Source.TIMER,
          LogEntry.CallbackFailed.class,
          Source.CALLBACK,
          LogEntry.ReplyUnreadable.class,
          Source.RPC,
          LogEntry.HandlerFailed.class,
          Source.HANDLER);

  /** The same exception on a clock that began later. */
  public LoggedException since(long began) {
    OptionalLong since =
        time.isPresent() ? OptionalLong.of(time.getAsLong() - began) : OptionalLong.empty();
    return new LoggedException(node, since, source, message, exception, place, cause, ended, quote);
  }

  /**
   * Returns one node's exceptions with {@link #ended} corrected: if the same kind of code throws
   * twice at one line, then that code did run again.
   */
  public static List<LoggedException> reconciled(List<LoggedException> all) {
    Map<List<?>, Integer> counts = new LinkedHashMap<>();
    all.forEach(it -> counts.merge(List.of(it.source, it.place), 1, Integer::sum));
    return all.stream().map(it -> it.ended ? it.among(counts) : it).toList();
  }

  private LoggedException among(Map<List<?>, Integer> counts) {
    boolean isAlone = counts.get(List.of(source, place)) == 1;
    return new LoggedException(
        node, time, source, message, exception, place, cause, isAlone, quote);
  }

  /** The kind of finding that reports it. */
  public FindingKind kind() {
    return source == Source.TASK ? FindingKind.EXCEPTION_IN_TASK : FindingKind.EXCEPTION;
  }

  /** What threw it, what it is, and where, as a part of a sentence. */
  public String words() {
    return "%s's %s threw %s%s%s%s"
        .formatted(
            node,
            source.words,
            exception,
            place.map(line -> " at " + line).orElse(""),
            cause.map(it -> ", caused by " + it).orElse(""),
            ended ? ", and never ran again" : "");
  }

  /** Returns a text about this exception, followed by the {@link #quote} if there is one. */
  public String withQuote(String text) {
    return quote.isEmpty() ? text : text.replaceFirst("\\.$", "") + ". From its STDERR:" + quote;
  }

  /** The {@link #words}, and the message that a handler failed on. */
  public String wordsWithInput() {
    return words() + (message.isEmpty() ? "" : ", while handling " + message);
  }

  /** Returns the source locations that {@link #words} names. The other two texts are from a log. */
  public List<SourceLocation> locations() {
    List<SourceLocation> locations = new ArrayList<>(SourceLocation.findIn(exception));
    place.ifPresent(locations::add);
    cause.map(SourceLocation::findIn).ifPresent(locations::addAll);
    return locations;
  }

  /** What is equal if several nodes threw the same error at the same line. */
  public String likeness() {
    return List.of(source, Phrases.wordsAndPlace(exception), place, cause, ended).toString();
  }

  /** Whether a number stands in the message that a handler failed on. */
  public boolean isAbout(long value) {
    return Pattern.compile("(?<![\\w.])" + value + "(?![\\w.])").matcher(message).find();
  }

  /** Returns what follows the exception's class in the second line of its log entry. */
  static String reasonIn(String entry) {
    return entry.lines().toList().get(1).replaceFirst("^[^:]*:?\\s*", "");
  }

  /** The exceptions in the lines of a node's log. */
  public static List<LoggedException> in(List<String> log, String node, OptionalLong time) {
    List<LoggedException> exceptions = new ArrayList<>();
    for (int i = 0; i + 1 < log.size(); i++) {
      // All these entries begin like this, and parsing each line of a long log is slow.
      LogEntry entry = log.get(i).startsWith("a ") ? LogEntry.parse(log.get(i)).orElse(null) : null;
      Source source = entry == null ? null : SOURCES.get(entry.getClass());
      if (source != null) {
        String message = entry instanceof LogEntry.HandlerFailed failed ? failed.body() : "";
        boolean ended = entry instanceof LogEntry.TimerFailed timer && timer.wasLast();
        String[] thrown = log.get(i + 1).split(":", 2);
        // No line of the program shows why a message is unreadable, so the library's text must.
        boolean isUnreadable = thrown.length > 1 && thrown[1].contains("can't be read from JSON:");
        String name =
            thrown[0].replaceFirst(".*[.$]", "")
                + (isUnreadable ? " (" + thrown[1].strip() + ")" : "");
        JavaTrace trace = new JavaTrace(log.subList(i + 2, log.size()));
        // A failed RPC is what a callback is given, and not a mistake in the program.
        Optional<String> cause =
            trace.cause().filter(it -> !it.equals(RpcException.class.getSimpleName()));
        exceptions.add(
            new LoggedException(
                node, time, source, message, name, trace.place(), cause, ended, ""));
      }
    }
    return exceptions;
  }
}
