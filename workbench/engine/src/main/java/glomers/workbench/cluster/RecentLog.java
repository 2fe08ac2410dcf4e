package glomers.workbench.cluster;

import glomers.workbench.text.Printable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/**
 * What is kept in memory of a simulated node's log: the last entries, and the exceptions. Confined
 * to the event-loop thread.
 */
final class RecentLog {
  private static final int MAX_ENTRIES = 5;
  private static final int MAX_EXCEPTIONS = 1000;

  /** How many characters of an entry are quoted. */
  private static final int MAX_QUOTED = 600;

  private final String node;
  private final Deque<String> last = new ArrayDeque<>();
  private final List<LoggedException> exceptions = new ArrayList<>();
  private String parsedText = "";
  private List<LoggedException> parsed = List.of(); // its exceptions

  RecentLog(String node) {
    this.node = node;
  }

  /**
   * Adds an entry.
   *
   * @param now the time on the loop's clock, in nanoseconds
   */
  void add(String text, long now) {
    if (exceptions.size() < MAX_EXCEPTIONS) {
      exceptionsIn(text).forEach(thrown -> exceptions.add(thrown.since(-now)));
    }
    last.add(text);
    if (last.size() > MAX_ENTRIES) {
      last.remove();
    }
  }

  /** Returns the exceptions that an entry reports, with the time 0. */
  List<LoggedException> exceptionsIn(String text) {
    if (!text.equals(parsedText)) { // parsing is slow, and a timer may throw at each tick
      parsed = LoggedException.in(text.lines().toList(), node, OptionalLong.of(0));
      parsedText = text;
    }
    return parsed;
  }

  List<LoggedException> exceptions() {
    return LoggedException.reconciled(exceptions);
  }

  /** Quotes the last entries. */
  String lastWords() {
    return last.isEmpty()
        ? "It logged nothing."
        : "Its log ends with:\n  "
            + String.join("\n  ", last.stream().map(RecentLog::quoted).toList());
  }

  static String quoted(String text) {
    return Printable.text(text, MAX_QUOTED);
  }
}
