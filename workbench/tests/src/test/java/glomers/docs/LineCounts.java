package glomers.docs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Checks the numbers of lines that a page states for files which it links to. */
final class LineCounts {
  static final Pattern COUNT =
      Pattern.compile("\\[[\\w-]+(?:\\.\\w+)?]\\(([^)]+)\\)(?:,\\s| is\\s| has\\s)(\\d+)\\slines");

  /** The summary of a fold, which is about the first Java file that the fold links to. */
  static final Pattern SOLUTION =
      Pattern.compile("(?s)Our solution has (?=.*?\\.java]\\(([^)]+)\\))(\\d+) lines");

  private LineCounts() {}

  /** A sentence for each number that is wrong, with its place. */
  static List<String> problems(Page page) throws IOException {
    List<String> problems = new ArrayList<>();
    for (Pattern pattern : List.of(COUNT, SOLUTION)) {
      for (MatchResult count : pattern.matcher(page.text()).results().toList()) {
        String file = count.group(1);
        int lines = lines(page, file);
        if (lines != Integer.parseInt(count.group(2))) {
          problems.add(
              "%s: the page says %s lines of %s, and there are %s"
                  .formatted(page.place(page.lineAt(count.start(2))), count.group(2), file, lines));
        }
      }
    }
    return problems;
  }

  private static int lines(Page page, String file) throws IOException {
    Path path = page.path().resolveSibling(file).normalize();
    return Files.exists(path) ? Files.readAllLines(path).size() : 0;
  }
}
