package glomers.workbench.trace;

import glomers.workbench.guard.ProgramFrames;

/**
 * A line of the program's source. Immutable.
 *
 * @param file the name of the source file
 * @param line the line number, starting at 1; 0 if unknown
 */
public record SourceLocation(String file, int line) {
  static final SourceLocation NONE = new SourceLocation("", 0);

  /** Returns the program's innermost line in an exception's stack trace, or {@link #NONE}. */
  static SourceLocation of(Throwable thrown) {
    return ProgramFrames.line(thrown.getStackTrace()).map(SourceLocation::parse).orElse(NONE);
  }

  /** Returns the line of the program that the current thread is executing. */
  static SourceLocation current() {
    return of(new Throwable());
  }

  /** Parses a location such as {@code Node.java:12}. */
  static SourceLocation parse(String text) {
    int colon = text.lastIndexOf(':');
    int line = Integer.parseInt(text.substring(colon + 1));
    return line > 0 ? new SourceLocation(text.substring(0, colon), line) : NONE;
  }

  /**
   * Returns a short label such as {@code Outbox:12}, or just the line number if this location is in
   * {@code inFile}. The label of an unknown location is empty.
   */
  String label(String inFile) {
    return isKnown() ? (file.equals(inFile) ? "" : file.replace(".java", ":")) + line : "";
  }

  boolean isKnown() {
    return line > 0;
  }
}
