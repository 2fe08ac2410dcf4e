package glomers.workbench.guard;

import glomers.workbench.finding.SourceLocation;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the code of a program in a stack trace. */
public final class ProgramFrames {
  private static final List<String> LIBRARIES =
      List.of("java.", "javax.", "jdk.", "sun.", "com.sun.", "tools.jackson.");

  private static final List<String> RUNTIME =
      List.of(
          "glomers.common.",
          "glomers.workbench.cluster.",
          "glomers.workbench.game.",
          "glomers.workbench.guard.",
          "glomers.workbench.instrumentation.",
          "glomers.workbench.journal.",
          "glomers.workbench.loop.",
          "glomers.workbench.message.",
          "glomers.workbench.nemesis.",
          "glomers.workbench.network.",
          "glomers.workbench.program.",
          "glomers.workbench.run.",
          "glomers.workbench.threads.",
          "glomers.workbench.trace.");

  /** Stands in the names of methods that a rewritten program has in addition to its own. */
  public static final String ADDED = "$probed";

  private ProgramFrames() {}

  /** The innermost line of the program's source, such as {@code Node.java:12, in broadcast}. */
  public static Optional<String> place(StackTraceElement[] stack) {
    return innermost(stack).map(frame -> line(frame) + method(frame));
  }

  /** Returns " at " and the program's innermost line on this thread's stack; empty without one. */
  static String atCaller() {
    return place(new Throwable().getStackTrace()).map(" at "::concat).orElse("");
  }

  /** The lines of the program's source, from the innermost. */
  public static List<SourceLocation> lines(StackTraceElement[] stack) {
    return ofProgram(stack).map(ProgramFrames::line).toList();
  }

  /**
   * Returns the program's innermost line in an exception's stack, or {@link SourceLocation#NONE}.
   */
  public static SourceLocation locationOf(Throwable thrown) {
    Optional<SourceLocation> line = innermost(thrown.getStackTrace()).map(ProgramFrames::line);
    return line.filter(SourceLocation::isKnown).orElse(SourceLocation.NONE);
  }

  private static SourceLocation line(StackTraceElement frame) {
    return new SourceLocation(
        String.valueOf(frame.getFileName()), Math.max(0, frame.getLineNumber()));
  }

  private static Optional<StackTraceElement> innermost(StackTraceElement[] stack) {
    return ofProgram(stack).findFirst();
  }

  private static Stream<StackTraceElement> ofProgram(StackTraceElement[] stack) {
    return Arrays.stream(stack)
        .filter(frame -> !isOf(LIBRARIES, frame) && !isOf(RUNTIME, frame))
        .filter(frame -> !frame.getClassName().contains("$$Lambda")) // generated, without a source
        .filter(frame -> !frame.getMethodName().contains(ADDED));
  }

  /** An exception of the program, and where the program's code threw it. */
  public static String describe(Throwable thrown) {
    Throwable cause = thrown.getCause() == null ? thrown : thrown.getCause();
    String what =
        thrown.getMessage() == null || cause == thrown ? thrown.toString() : thrown.getMessage();
    return what + place(cause.getStackTrace()).map(place -> ", at " + place).orElse("");
  }

  /** Whether the program's code was the innermost, libraries aside. */
  static boolean isInnermost(StackTraceElement[] stack) {
    return Arrays.stream(stack)
        .filter(frame -> !isOf(LIBRARIES, frame))
        .findFirst()
        .map(frame -> !isOf(RUNTIME, frame))
        .orElse(false);
  }

  /** The method; for a lambda expression, the method that contains it. */
  private static String method(StackTraceElement frame) {
    String name = frame.getMethodName();
    if (name.startsWith("lambda$")) {
      name = name.split("\\$", -1)[1];
    }
    return name.startsWith("<") || name.matches("new|static") ? "" : ", in " + name;
  }

  private static boolean isOf(List<String> packages, StackTraceElement frame) {
    return packages.stream().anyMatch(frame.getClassName()::startsWith);
  }
}
