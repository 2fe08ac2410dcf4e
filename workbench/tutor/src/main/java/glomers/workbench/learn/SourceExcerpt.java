package glomers.workbench.learn;

import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.text.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Source lines that a failure refers to, with a few lines of context. Immutable.
 *
 * @param file the file's name, without its directory
 */
public record SourceExcerpt(String file, List<Line> lines) {
  /**
   * Matches a source location such as {@code BroadcastNode.java:50}, or the short form {@code (line
   * 52)} for another line of the first file that the text names.
   */
  private static final Pattern LOCATION =
      Pattern.compile("(?<file>[\\w$-]+\\.\\w+):(?<line>\\d+)|\\(line (?<further>\\d+)\\)");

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
    List<String> texts = new ArrayList<>(List.of(failure.got()));
    failure.lines().forEach(line -> texts.add(line.whole()));
    failure.findings().forEach(finding -> texts.add(finding.message()));
    return of(texts, files);
  }

  /**
   * Returns excerpts for the lines of {@code files} that {@code texts} refer to. Nearby lines share
   * one excerpt.
   */
  public static List<SourceExcerpt> of(List<String> texts, List<Path> files) throws IOException {
    Map<String, Set<Integer>> linesByFile = new LinkedHashMap<>();
    texts.forEach(text -> collectLocations(text, linesByFile));
    List<SourceExcerpt> excerpts = new ArrayList<>();
    for (Map.Entry<String, Set<Integer>> named : linesByFile.entrySet()) {
      for (Path file : filesNamed(named.getKey(), files, String.join("\n", texts))) {
        try (BufferedReader text = new BufferedReader(TextFile.open(file))) {
          excerpts.addAll(extract(named.getKey(), text.lines().toList(), named.getValue()));
        }
      }
    }
    return excerpts;
  }

  /** Returns the files with this name, preferring those in a directory that the text mentions. */
  private static List<Path> filesNamed(String name, List<Path> files, String text) {
    List<Path> all = files.stream().filter(file -> file.endsWith(name)).toList();
    List<Path> exact =
        all.stream()
            .filter(
                file ->
                    text.contains(
                        file.toAbsolutePath().getParent().getFileName() + "/" + name + ":"))
            .toList();
    return exact.isEmpty() ? all : exact;
  }

  /** Returns the names of the source files that a failure blames, in order of first mention. */
  static Set<String> fileNames(StepFailure failure) {
    Map<String, Set<Integer>> linesByFile = new LinkedHashMap<>();
    collectLocations(failure.got(), linesByFile);
    return linesByFile.keySet();
  }

  private static void collectLocations(String text, Map<String, Set<Integer>> linesByFile) {
    String firstFile = "";
    Matcher location = LOCATION.matcher(text);
    while (location.find()) {
      String file = location.group("file") == null ? firstFile : location.group("file");
      firstFile = firstFile.isEmpty() ? file : firstFile;
      String line = location.group(location.group("file") == null ? "further" : "line");
      // Ignore implausibly long line numbers, because they might overflow an int.
      if (line.length() < 7) {
        linesByFile.computeIfAbsent(file, name -> new TreeSet<>()).add(Integer.parseInt(line));
      }
    }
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
