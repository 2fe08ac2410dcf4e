package glomers.workbench.diagnosis;

import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.LoggedException.Source;
import glomers.workbench.cluster.LoggedException.Thrown;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what our library wrote to the STDERR of a process. Only this class knows the library's
 * wording, because a simulated node reports data instead. A learner's project keeps its own copy of
 * the library, so these patterns must go on matching the wording of every release.
 */
final class LibraryLog {
  private static final Pattern FAILURE =
      Pattern.compile(
          "a handler failed on (?<body>.*) from \\S+"
              + "|(?<timer>a timer task threw an exception)(?<last>, and had set no other timer)?"
              + "|(?<callback>a callback of an RPC threw an exception)"
              + "|a reply from \\S+ can't be converted to a record");

  private LibraryLog() {}

  /** Whether a line is the first of an entry about an exception. */
  static boolean beginsFailure(String line) {
    return FAILURE.matcher(line).matches();
  }

  /** Whether a line says that a handler was still running after STDIN had ended. */
  static boolean reportsSlowHandler(String line) {
    return line.startsWith("STDIN ended while the node was still handling a message");
  }

  /** Returns the exceptions that the library caught. */
  static List<LoggedException> exceptions(List<String> log, String node) {
    List<LoggedException> exceptions = new ArrayList<>();
    for (int i = 0; i + 1 < log.size(); i++) {
      Matcher heading = FAILURE.matcher(log.get(i));
      if (heading.matches()) {
        String body = Objects.toString(heading.group("body"), "");
        boolean ended = heading.group("last") != null;
        List<Thrown> chain = JavaTrace.read(log.subList(i + 1, log.size()));
        exceptions.add(LoggedException.caught(node, source(heading), body, ended, chain));
      }
    }
    return exceptions;
  }

  private static Source source(Matcher heading) {
    if (heading.group("body") != null) {
      return Source.HANDLER;
    } else if (heading.group("timer") != null) {
      return Source.TIMER;
    }
    return heading.group("callback") != null ? Source.CALLBACK : Source.RPC;
  }
}
