package glomers.workbench.diagnosis;

import glomers.workbench.cluster.LoggedException.Thrown;
import glomers.workbench.finding.SourceLocation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reads the stack trace of a Java exception in the log of a process. */
final class JavaTrace {
  private static final String CAUSED_BY = "Caused by:";

  /** Matches what may precede the name of an exception. */
  private static final String INTRODUCTION = "^(Caused by:|Exception in thread \"[^\"]*\")\\s*";

  private static final Predicate<String> IS_FRAME =
      Pattern.compile("\\s+at \\S+\\(.*\\)").asMatchPredicate();

  /**
   * Matches the first line of an exception. A class name without a package does not match, because
   * it may just be part of a multi-line message.
   */
  private static final Pattern EXCEPTION =
      Pattern.compile("(?U)Exception in thread .*|\\w+\\.[\\w.$]*(Error|Exception)\\b.*");

  /** The maximum number of continuation lines in an exception's message. */
  private static final int MAX_MESSAGE_LINES = 20;

  private JavaTrace() {}

  /** Returns the exception that the first line names, followed by its causes. */
  static List<Thrown> read(List<String> lines) {
    List<Thrown> chain = new ArrayList<>();
    int next = 0;
    do {
      String[] heading = lines.get(next++).replaceFirst(INTRODUCTION, "").split(":", 2);
      List<String> below = lines.subList(next, lines.size());
      next += (int) below.stream().limit(MAX_MESSAGE_LINES).takeWhile(JavaTrace::isMessage).count();
      List<String> indented =
          lines.subList(next, lines.size()).stream().takeWhile(it -> it.matches("\\s.*")).toList();
      next += indented.size();
      String reason = heading.length > 1 ? heading[1].strip() : "";
      chain.add(new Thrown(heading[0], reason, place(indented)));
    } while (next < lines.size() && lines.get(next).startsWith(CAUSED_BY));
    return chain;
  }

  private static boolean isMessage(String line) {
    return !IS_FRAME.test(line)
        && !EXCEPTION.matcher(line).matches()
        && !line.startsWith(CAUSED_BY)
        && !LibraryLog.beginsFailure(line);
  }

  /** Returns the program's innermost line. The frames of suppressed exceptions don't count. */
  private static Optional<SourceLocation> place(List<String> lines) {
    String stack = String.join("\n", lines.stream().takeWhile(IS_FRAME).toList());
    return StackFormat.ownLocations(StackFormat.JVM.frames(stack)).stream().findFirst();
  }
}
