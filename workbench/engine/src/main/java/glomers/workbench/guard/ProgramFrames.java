package glomers.workbench.guard;

import glomers.workbench.finding.Located;
import glomers.workbench.finding.SourceLocation;
import java.net.URL;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds the code of a program in a stack trace. */
public final class ProgramFrames {
  private static final List<String> LIBRARIES =
      List.of("java.", "javax.", "jdk.", "sun.", "com.sun.", "tools.jackson.");

  private static final Map<String, Boolean> HOLDS_PROGRAM = new ConcurrentHashMap<>(); // by class

  /** By class. A game filters a whole stack at every send and timer. */
  private static final Map<String, Boolean> IS_OF_PROGRAM = new ConcurrentHashMap<>();

  /** Stands in the names of methods that a rewritten program has in addition to its own. */
  public static final String ADDED = "$probed";

  private ProgramFrames() {}

  /**
   * Returns a preposition and the innermost line of the program's source, such as {@code " at
   * Node.java:12, in broadcast"}; empty if the stack has no such line.
   */
  public static Located place(String preposition, StackTraceElement[] stack) {
    return innermost(stack)
        .map(frame -> Located.of(preposition, line(frame), method(frame)))
        .orElse(Located.EMPTY);
  }

  /** Returns " at " and the program's innermost line on this thread's stack; empty without one. */
  public static Located atCaller() {
    return place(" at ", new Throwable().getStackTrace());
  }

  public static Optional<SourceLocation> innermostLine(StackTraceElement[] stack) {
    return innermost(stack).map(ProgramFrames::line);
  }

  /** The lines of the program's source, from the innermost. */
  public static List<SourceLocation> lines(StackTraceElement[] stack) {
    return ofProgram(stack).map(ProgramFrames::line).toList();
  }

  /**
   * Returns the program's innermost line in an exception's stack, or {@link SourceLocation#NONE}.
   */
  public static SourceLocation locationOf(Throwable thrown) {
    return innermostLine(thrown.getStackTrace())
        .filter(SourceLocation::isKnown)
        .orElse(SourceLocation.NONE);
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
        .filter(frame -> !frame.getClassName().contains("$$Lambda")) // generated, without a source
        .filter(frame ->
            IS_OF_PROGRAM.computeIfAbsent(frame.getClassName(), ProgramFrames::isOfProgram))
        .filter(frame -> !frame.getMethodName().contains(ADDED));
  }

  private static boolean isOfProgram(String className) {
    return !isLibrary(className) && !isOurs(className);
  }

  /** An exception of the program, and where the program's code threw it. */
  public static Located describe(Throwable thrown) {
    Throwable cause = thrown.getCause() == null ? thrown : thrown.getCause();
    String what =
        thrown.getMessage() == null || cause == thrown ? thrown.toString() : thrown.getMessage();
    return Located.of(what, place(", at ", cause.getStackTrace()));
  }

  /** Whether the program's code was the innermost, libraries aside. */
  static boolean isInnermost(StackTraceElement[] stack) {
    return Arrays.stream(stack)
        .filter(frame -> !isLibrary(frame.getClassName()))
        .findFirst()
        .map(frame -> !isOurs(frame.getClassName()))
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

  /** Whether a class belongs to the JDK or to Jackson. */
  public static boolean isLibrary(String className) {
    return LIBRARIES.stream().anyMatch(className::startsWith);
  }

  /**
   * Whether a class is in {@code common} or the workbench. A class loader can't tell, because the
   * parts share ours, and a frame from a process's log has none.
   */
  public static boolean isOurs(String name) {
    return name.startsWith("glomers.common.")
        || (name.startsWith("glomers.workbench.")
            && !HOLDS_PROGRAM.computeIfAbsent(name, ProgramFrames::holdsProgram));
  }

  /**
   * Whether a class in the workbench's packages belongs to its tests, which have sample programs.
   */
  private static boolean holdsProgram(String name) {
    URL file =
        ProgramFrames.class.getResource("/" + name.split("\\$", 2)[0].replace('.', '/') + ".class");
    return file == null
        || file.getPath().matches(".*(/test-classes|-tests\\.jar!)/glomers/workbench/.*");
  }
}
