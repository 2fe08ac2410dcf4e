package glomers.workbench.finding;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of the program's source. Immutable.
 *
 * @param file the name of the source file, without its directory
 * @param line the line number, starting at 1; 0 if unknown
 */
public record SourceLocation(String file, int line) {
  public static final SourceLocation NONE = new SourceLocation("", 0);

  private static final Pattern IN_LOG =
      Pattern.compile("(?U)([\\w$-]+\\.[a-z]+):([1-9]\\d{0,8})\\b");

  /** Finds locations such as {@code Node.java:12} in the output of a program or a compiler. */
  public static List<SourceLocation> findIn(String log) {
    return IN_LOG.matcher(log).results().map(found -> of(found.group(1), found.group(2))).toList();
  }

  /** Converts a path and a line number from a log. A number that is too long counts as unknown. */
  public static SourceLocation of(String path, String digits) {
    int line = digits == null || digits.length() > 9 ? 0 : Integer.parseInt(digits);
    return new SourceLocation(path.replaceFirst(".*[/\\\\]", ""), line);
  }

  /**
   * Returns a short label such as {@code Outbox:12}, or just the line number if this location is in
   * {@code inFile}. The label of an unknown location is empty.
   */
  public String label(String inFile) {
    return isKnown() ? (file.equals(inFile) ? "" : file.replace(".java", ":")) + line : "";
  }

  public boolean isKnown() {
    return line > 0;
  }

  /** Whether the path has this location's file name. */
  public boolean isIn(Path path) {
    return path.getFileName().toString().equals(file);
  }

  /** Returns the form {@code Node.java:12}, or only the file's name if the line is unknown. */
  @Override
  public String toString() {
    return isKnown() ? file + ":" + line : file;
  }
}
