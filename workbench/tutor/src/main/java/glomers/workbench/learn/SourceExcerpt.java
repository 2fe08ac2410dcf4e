package glomers.workbench.learn;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.learn.steps.StepFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Source lines that a failure refers to, with a few lines of context. Immutable.
 *
 * @param file the file's name, without its directory
 */
public record SourceExcerpt(String file, List<Line> lines) {
  /** The number of lines shown before and after each referenced line. */
  private static final int CONTEXT_LINES = 2;

  public SourceExcerpt {
    lines = List.copyOf(lines);
  }

  /**
   * One line of an excerpt.
   *
   * @param number the line number, starting at 1
   * @param isNamed true if the failure refers to this line, false if the line is only context
   */
  record Line(int number, String text, boolean isNamed) {}

  /**
   * Returns excerpts for the lines of {@code files} that a failure refers to. Lines mentioned only
   * in warnings don't count, because they are not blamed for the failure.
   */
  public static List<SourceExcerpt> of(StepFailure failure, List<Path> files) throws IOException {
    List<SourceLocation> locations = new ArrayList<>(failure.got().locations());
    locations.addAll(failure.got().related());
    failure.findings().forEach(finding -> locations.addAll(finding.locations()));
    return of(locations, files, failure.got().text());
  }

  /**
   * Returns excerpts for the lines of {@code files} that a log, such as a compiler's, refers to.
   */
  public static List<SourceExcerpt> of(List<String> log, List<Path> files) throws IOException {
    String text = String.join("\n", log);
    return of(SourceLocation.findIn(text), files, text);
  }

  /** Returns excerpts around the locations. Nearby lines share one excerpt. */
  private static List<SourceExcerpt> of(
      List<SourceLocation> locations, List<Path> files, String log) throws IOException {
    Map<String, Set<Integer>> linesByFile = new LinkedHashMap<>();
    for (SourceLocation location : locations) {
      linesByFile.computeIfAbsent(location.file(), name -> new TreeSet<>()).add(location.line());
    }
    List<SourceExcerpt> excerpts = new ArrayList<>();
    for (Map.Entry<String, Set<Integer>> named : linesByFile.entrySet()) {
      for (Path file : filesNamed(named.getKey(), files, log)) {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        excerpts.addAll(extract(named.getKey(), text.lines().toList(), named.getValue()));
      }
    }
    return excerpts;
  }

  /** Returns the files with this name, preferring those in a directory that the text mentions. */
  private static List<Path> filesNamed(String name, List<Path> files, String text) {
    List<Path> all = files.stream().filter(new SourceLocation(name, 0)::isIn).toList();
    List<Path> exact =
        all.stream()
            .filter(file ->
                text.contains(file.toAbsolutePath().getParent().getFileName() + "/" + name + ":"))
            .toList();
    return exact.isEmpty() ? all : exact;
  }

  private static List<SourceExcerpt> extract(String file, List<String> source, Set<Integer> named) {
    List<SourceExcerpt> excerpts = new ArrayList<>();
    List<Line> lines = new ArrayList<>();
    for (int number = 1; number <= source.size(); number++) {
      int at = number;
      if (named.stream().anyMatch(line -> Math.abs(line - at) <= CONTEXT_LINES)) {
        lines.add(new Line(number, source.get(number - 1), named.contains(number)));
      } else if (!lines.isEmpty()) {
        excerpts.add(new SourceExcerpt(file, lines));
        lines.clear();
      }
    }
    if (!lines.isEmpty()) {
      excerpts.add(new SourceExcerpt(file, lines));
    }
    return excerpts;
  }
}
