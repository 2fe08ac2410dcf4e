package glomers.workbench.compare;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A line of a program's listing. Immutable.
 *
 * @param aside whether it is a comment or an import, or an empty line after one
 * @param number its number in its file, from 1; 0 if it is not source, such as a file's name
 */
record SourceLine(boolean aside, int number, String text) {
  private static final Pattern LEADING_COMMENTS = Pattern.compile("^(?:/\\*.*?\\*/\\s*)++");

  /** The lines of a file. */
  static List<SourceLine> of(List<String> file) {
    List<SourceLine> lines = new ArrayList<>();
    boolean inComment = false;
    boolean aside = true;
    for (String text : file) {
      String line = (inComment ? "/*" : "") + text.strip();
      String rest = LEADING_COMMENTS.matcher(line).replaceFirst("");
      inComment = rest.startsWith("/*");
      aside = line.isEmpty() ? aside : rest.isEmpty() || inComment || isAside(rest);
      lines.add(new SourceLine(aside, lines.size() + 1, text));
    }
    return lines;
  }

  /** A line that says something about the source. */
  static SourceLine note(String text) {
    return new SourceLine(false, 0, text);
  }

  private static boolean isAside(String line) {
    return line.startsWith("//")
        || line.startsWith("#")
        || line.startsWith("import ")
        || line.startsWith("package ")
        || line.matches("from \\S+ import .*");
  }
}
