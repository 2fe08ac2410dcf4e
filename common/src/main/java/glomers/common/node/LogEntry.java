package glomers.common.node;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of a node's log that the workbench understands; programs have no use for it. A process
 * can pass it on only as text, and a project keeps its own copy of this library, so the first line
 * of an entry is a format that must stay readable. Immutable.
 */
public sealed interface LogEntry {
  /** Its first line. */
  String text();

  /** A handler threw an exception, whose stack trace follows. */
  record HandlerFailed(String body, String src) implements LogEntry {
    private static final Pattern LINE = Pattern.compile("a handler failed on (.*) from (\\S+)");

    @Override
    public String text() {
      return "a handler failed on " + body + " from " + src;
    }
  }

  /**
   * A timer's task threw an exception, whose stack trace follows.
   *
   * @param wasLast whether it had set no other timer by then
   */
  record TimerFailed(boolean wasLast) implements LogEntry {
    @Override
    public String text() {
      return wasLast
          ? "a timer task threw an exception, and had set no other timer"
          : "a timer task threw an exception";
    }
  }

  /** A callback of an RPC threw an exception, whose stack trace follows. */
  record CallbackFailed() implements LogEntry {
    @Override
    public String text() {
      return "a callback of an RPC threw an exception";
    }
  }

  /** An RPC got no reply in time. */
  record Expired(long request, String dest, long millis) implements LogEntry {
    private static final Pattern LINE =
        Pattern.compile(
            "request (\\d{1,18}) has expired: no (?:answer|reply) from (\\S+) in (\\d{1,18}) ms");

    @Override
    public String text() {
      return "request " + request + " has expired: no reply from " + dest + " in " + millis + " ms";
    }
  }

  /** A reply arrived that no RPC waits for. */
  record Ignored(String src, long request, String body) implements LogEntry {
    private static final Pattern LINE =
        Pattern.compile("(?s)ignored a reply from (\\S+) to request (\\d{1,18}), [^:]*: (.*)");

    @Override
    public String text() {
      return "ignored a reply from "
          + src
          + " to request "
          + request
          + ", which expects none from it: "
          + body;
    }
  }

  /** The entry that begins with a line; empty if the line is any other text. */
  static Optional<LogEntry> parse(String line) {
    for (LogEntry entry :
        new LogEntry[] {new TimerFailed(true), new TimerFailed(false), new CallbackFailed()}) {
      if (entry.text().equals(line)) {
        return Optional.of(entry);
      }
    }
    Matcher match = HandlerFailed.LINE.matcher(line);
    if (match.matches()) {
      return Optional.of(new HandlerFailed(match.group(1), match.group(2)));
    }
    if (match.usePattern(Expired.LINE).matches()) {
      long request = Long.parseLong(match.group(1));
      return Optional.of(new Expired(request, match.group(2), Long.parseLong(match.group(3))));
    }
    return match.usePattern(Ignored.LINE).matches()
        ? Optional.of(new Ignored(match.group(1), Long.parseLong(match.group(2)), match.group(3)))
        : Optional.empty();
  }
}
