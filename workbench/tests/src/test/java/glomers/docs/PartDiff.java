package glomers.docs;

import com.github.difflib.DiffUtils;
import com.github.difflib.UnifiedDiffUtils;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** The diff from one part to the next, without their imports and their names. */
final class PartDiff {
  private static final int CONTEXT_LINES = 2;

  private PartDiff() {}

  /** The diff as a block of a page. */
  static String between(String older, String newer) throws IOException {
    List<String> from = body(older);
    // A line that differs only in the part's name is not a change.
    var patch =
        DiffUtils.diff(from, body(newer), (one, other) -> one.replace(older, newer).equals(other));
    return UnifiedDiffUtils.generateUnifiedDiff(older, newer, from, patch, CONTEXT_LINES).stream()
        .skip(3) // the names of the files, and the place of the first change
        .map(line -> line.startsWith("@@") ? "   ..." : line.stripTrailing())
        .collect(Collectors.joining("\n", "```diff parts\n", "\n```\n"));
  }

  private static List<String> body(String part) throws IOException {
    return Files.readAllLines(BrokenPart.source(Path.of("part-" + part + ".md"))).stream()
        .dropWhile(line -> !line.startsWith("public final class"))
        .skip(1)
        .toList();
  }
}
