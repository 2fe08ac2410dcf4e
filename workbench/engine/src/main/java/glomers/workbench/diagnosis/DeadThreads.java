package glomers.workbench.diagnosis;

import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.LoggedException.Source;
import glomers.workbench.cluster.LoggedException.Thrown;
import glomers.workbench.finding.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the exceptions that a process has survived. They are easy to miss: a node whose retry
 * thread has died looks healthy until a message is lost.
 */
public final class DeadThreads {
  /** Matches the line with which Java, Python or Rust reports the end of a thread or a task. */
  private static final Pattern HEADING =
      Pattern.compile(
          "(?U)Exception in thread \"[^\"]*\" (?:[\\w.$]*[.$])?(?<java>\\w+)(?::.*)?"
              + "|Exception in thread (?!\").+:"
              + "|(?<task>future: <Task finished .* exception=.+>)"
              + "|thread '.*' (?:\\(\\d+\\) )?(?<panic>panicked) at .*");

  private static final int MAX_REPORT_LINES = 100;

  private DeadThreads() {}

  /** Returns the exceptions that ended a thread or a task, and those that our library caught. */
  public static List<LoggedException> in(Stderr log, String node) {
    List<String> lines = log.lines();
    List<LoggedException> all = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      Matcher heading = HEADING.matcher(lines.get(i));
      if (heading.matches()) {
        all.add(exception(node, heading, lines.subList(i, lines.size())));
      }
    }
    all.addAll(LibraryLog.exceptions(lines, node));
    return LoggedException.reconciled(all);
  }

  /** Only a Java trace is interpreted, as in a simulation. Any other report is quoted. */
  private static LoggedException exception(String node, Matcher heading, List<String> rest) {
    OptionalLong time = OptionalLong.empty();
    if (heading.group("java") != null) {
      List<Thrown> chain = JavaTrace.read(rest);
      Optional<SourceLocation> place =
          chain.stream().flatMap(it -> it.place().stream()).findFirst();
      Optional<Thrown> cause = LoggedException.rootCause(chain);
      return new LoggedException(
          node, time, Source.THREAD, "", chain.getFirst().type(), place, cause, true, "");
    }
    Source source = heading.group("task") == null ? Source.THREAD : Source.TASK;
    String what = heading.group("panic") == null ? "an exception" : "a panic";
    return new LoggedException(
        node, time, source, "", what, Optional.empty(), Optional.empty(), true, quote(rest));
  }

  /** Quotes a report, which ends with the line after its stack trace, or after its heading. */
  private static String quote(List<String> rest) {
    int end = 2;
    for (int i = 1; i < Math.min(rest.size(), MAX_REPORT_LINES); i++) {
      String line = rest.get(i);
      if (HEADING.matcher(line).matches()) {
        break;
      }
      boolean isCode = line.startsWith("    ") && end == i + 1;
      end = isCode || line.matches(" +(File \"|[|+]).*") ? i + 2 : end;
    }
    return new Stderr(rest.subList(0, Math.min(rest.size(), end))).quote();
  }
}
