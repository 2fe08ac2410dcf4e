package glomers.workbench.cluster;

import glomers.workbench.text.Printable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * What is kept in memory of a simulated node's log: the last entries, and the exceptions. Confined
 * to the event-loop thread.
 */
final class RecentLog {
  private static final int MAX_ENTRIES = 5;
  private static final int MAX_EXCEPTIONS = 1000;

  /** How many characters of an entry are quoted. */
  private static final int MAX_QUOTED = 600;

  private final Deque<String> last = new ArrayDeque<>();
  private final List<LoggedException> exceptions = new ArrayList<>();

  void add(String text) {
    last.add(text);
    if (last.size() > MAX_ENTRIES) {
      last.remove();
    }
  }

  void add(LoggedException thrown) {
    if (exceptions.size() < MAX_EXCEPTIONS) {
      exceptions.add(thrown);
    }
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
