package glomers.workbench.cluster;

import glomers.common.node.LogEntry;
import glomers.common.node.RpcException;
import glomers.common.protocol.MessageCodec;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.guard.ProgramFrames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.exc.InvalidDefinitionException;

/**
 * An exception that a program threw, and that its node survived. Immutable.
 *
 * @param time when, on the test's clock, in nanoseconds; a process logs no times
 * @param source what threw it
 * @param message the body of the message that a handler failed on; otherwise empty
 * @param exception the simple name of its class, with its reason if no line of the program shows
 *     that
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
    Optional<Thrown> cause,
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

  /**
   * A Java exception without its causes.
   *
   * @param type the name of its class; only the simple name is kept
   * @param reason the first line of its message
   * @param place the innermost line of the program's source in its stack trace
   */
  public record Thrown(String type, String reason, Optional<SourceLocation> place) {
    public Thrown {
      type = type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
    }

    /**
     * Like a printed stack trace, this leaves out the frames that a cause shares with its wrapper.
     */
    static Thrown of(Throwable thrown, StackTraceElement... shared) {
      // The library's own subclass passes for its superclass, as it does in a log.
      boolean isOurs =
          thrown.getClass().getPackageName().equals(RpcException.class.getPackageName());
      Class<?> type =
          isOurs && thrown instanceof CompletionException
              ? CompletionException.class
              : thrown.getClass();
      List<StackTraceElement> own = new ArrayList<>(List.of(thrown.getStackTrace()));
      own.removeAll(List.of(shared));
      return new Thrown(
          type.getName(),
          Objects.toString(thrown.getMessage(), "").lines().findFirst().orElse("").strip(),
          ProgramFrames.innermostLine(own.toArray(StackTraceElement[]::new)));
    }

    private boolean is(Class<?> other) {
      return type.equals(other.getSimpleName());
    }
  }

  /** Returns the exception that the library of a simulated node reports. It has no time. */
  public static LoggedException of(String node, LogEntry.Failure failure) {
    Source source =
        switch (failure) {
          case LogEntry.HandlerFailed _ -> Source.HANDLER;
          case LogEntry.TimerFailed _ -> Source.TIMER;
          case LogEntry.CallbackFailed _ -> Source.CALLBACK;
          case LogEntry.ReplyUnreadable _ -> Source.RPC;
        };
    String body = failure instanceof LogEntry.HandlerFailed it ? MessageCodec.text(it.body()) : "";
    boolean ended = failure instanceof LogEntry.TimerFailed timer && timer.wasLast();
    return caught(node, source, body, ended, chainOf(failure.thrown()));
  }

  /** Returns the exception that has ended a simulated thread or periodic task. It has no time. */
  static LoggedException ofThread(String node, Throwable thrown, boolean isTask) {
    return caught(node, isTask ? Source.TASK : Source.THREAD, "", true, chainOf(thrown));
  }

  private static List<Thrown> chainOf(Throwable thrown) {
    List<Thrown> chain = new ArrayList<>(List.of(Thrown.of(thrown)));
    Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
        .takeWhile(new LinkedHashSet<>()::add) // causes may form a cycle
        .skip(1)
        .forEach(cause -> chain.add(Thrown.of(cause, thrown.getStackTrace())));
    return chain;
  }

  /**
   * Returns an exception that our library caught, in a simulation or a process. It has no time.
   *
   * @param chain the exception, followed by its causes
   */
  public static LoggedException caught(
      String node, Source source, String message, boolean ended, List<Thrown> chain) {
    Thrown thrown = chain.getFirst();
    Optional<Thrown> cause = rootCause(chain);
    // No line of the program shows why the library rejects a record, so the exception's text must.
    boolean isOfRecord = cause.filter(it -> it.is(InvalidDefinitionException.class)).isPresent();
    boolean needsReason =
        thrown.is(IllegalArgumentException.class)
            && (isOfRecord || thrown.place.isEmpty())
            && !thrown.reason.isEmpty();
    return new LoggedException(
        node,
        OptionalLong.empty(),
        source,
        message,
        thrown.type + (needsReason ? " (" + thrown.reason + ")" : ""),
        thrown.place,
        // A failed RPC is what a callback is given, and not a mistake in the program.
        cause.filter(it -> source == Source.THREAD || !it.is(RpcException.class)),
        ended,
        "");
  }

  /** Returns the last of an exception's causes, which follow it in the chain. */
  public static Optional<Thrown> rootCause(List<Thrown> chain) {
    return chain.stream().skip(1).reduce((outer, inner) -> inner);
  }

  /** The same exception, thrown at this time. */
  LoggedException at(long nanos) {
    return new LoggedException(
        node, OptionalLong.of(nanos), source, message, exception, place, cause, ended, quote);
  }

  /** The same exception on a clock that began later. */
  public LoggedException since(long began) {
    return time.isPresent() ? at(time.getAsLong() - began) : this;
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
  public Located words() {
    return words(exception);
  }

  /** The same, with another name for the exception. */
  public Located words(String name) {
    return Located.of(
        node + "'s " + source.words + " threw " + name,
        where(place),
        cause
            .map(it -> Located.of(", caused by " + it.type, where(it.place)))
            .orElse(Located.EMPTY),
        ended ? ", and never ran again" : "");
  }

  private static Located where(Optional<SourceLocation> place) {
    return place.map(line -> Located.of(" at ", line)).orElse(Located.EMPTY);
  }

  /**
   * Returns a text about this exception, followed by the {@link #quote}, or else by {@code end}.
   */
  public Located withQuote(Located text, String end) {
    return quote.isEmpty()
        ? Located.of(text, end)
        : Located.of(text, ". From its STDERR:", Located.quoting(quote));
  }

  /** The {@link #words}, and the message that a handler failed on. */
  public Located wordsWithInput() {
    return Located.of(words(), message.isEmpty() ? "" : ", while handling " + message);
  }

  /** What is equal if several nodes threw the same error at the same line. */
  public String likeness() {
    String error = exception.replaceAll("\\d+", ""); // its reason may name a value or a node
    return List.of(source, error, place, cause.map(it -> it.type + it.place), ended).toString();
  }

  /** Whether a number stands in the message that a handler failed on. */
  public boolean isAbout(long value) {
    return Pattern.compile("(?<![\\w.])" + value + "(?![\\w.])").matcher(message).find();
  }
}
