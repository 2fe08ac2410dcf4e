package glomers.common.node;

import glomers.common.protocol.Body;
import glomers.common.protocol.MessageCodec;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry in a node's log that the workbench understands. An entry of level {@code debug} is
 * passed to {@link Environment#debug} as it is. Not for use by programs. Immutable.
 */
public sealed interface LogEntry extends Supplier<String> {
  /** Returns the first line of this entry, as written to the log. */
  String text();

  @Override
  default String get() {
    return text();
  }

  /** Reports that a handler threw an exception. The stack trace follows in the log. */
  record HandlerFailed(String body, String src) implements LogEntry {
    private static final Pattern LINE = Pattern.compile("a handler failed on (.*) from (\\S+)");

    @Override
    public String text() {
      return "a handler failed on " + body + " from " + src;
    }
  }

  /**
   * Reports that a timer task threw an exception. The stack trace follows in the log.
   *
   * @param wasLast true if the task did not set another timer before it failed
   */
  record TimerFailed(boolean wasLast) implements LogEntry {
    @Override
    public String text() {
      return wasLast
          ? "a timer task threw an exception, and had set no other timer"
          : "a timer task threw an exception";
    }
  }

  /** Reports that an RPC callback threw an exception. The stack trace follows in the log. */
  record CallbackFailed() implements LogEntry {
    @Override
    public String text() {
      return "a callback of an RPC threw an exception";
    }
  }

  /** Reports that an RPC's reply type can't be read from JSON. The exception follows in the log. */
  record ReplyUnreadable(String src) implements LogEntry {
    private static final Pattern LINE =
        Pattern.compile("a reply from (\\S+) can't be converted to a record");

    @Override
    public String text() {
      return "a reply from " + src + " can't be converted to a record";
    }
  }

  /** Reports that an RPC timed out without a reply. */
  record Expired(long request, String dest, long millis) implements LogEntry {
    @Override
    public String text() {
      return "request " + request + " has expired: no reply from " + dest + " in " + millis + " ms";
    }
  }

  /** Reports that a reply was ignored because no RPC was waiting for it. */
  record Ignored(String src, long request, Body body) implements LogEntry {
    @Override
    public String text() {
      return "ignored a reply from %s to request %s, since no such reply was expected: %s"
          .formatted(src, request, MessageCodec.text(body));
    }
  }

  /** Parses the first line of an entry about an exception. Returns empty for any other line. */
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
    return match.usePattern(ReplyUnreadable.LINE).matches()
        ? Optional.of(new ReplyUnreadable(match.group(1)))
        : Optional.empty();
  }
}
