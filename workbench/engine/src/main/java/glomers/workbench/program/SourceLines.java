package glomers.workbench.program;

import glomers.workbench.program.language.Languages;
import glomers.workbench.text.Printable;
import glomers.workbench.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Quotes lines of a program's source. Immutable. */
public record SourceLines(List<SourceFile> files) {
  /** Matches a source location in a stack trace, such as {@code Node.java:12}. */
  private static final Pattern LOCATION = Pattern.compile("([\\w$-]+\\.[a-z]+):([1-9]\\d{0,8})\\b");

  private static final int MAX_FILES = 100;

  public SourceLines {
    files = List.copyOf(files);
  }

  /** Reads a program's source files. The result has no files if the source is unavailable. */
  public static SourceLines of(SystemUnderTest system) {
    try {
      if (system.origin() instanceof SystemUnderTest.FromSource program) {
        return new SourceLines(new JavaProject(program.directory()).read());
      }
      return system.origin() instanceof SystemUnderTest.Executable file
          ? sourcesNextTo(file.executable())
          : new SourceLines(List.of());
    } catch (ProgramException e) {
      return new SourceLines(List.of()); // the source is no longer readable, so quote nothing
    }
  }

  /** Reads the given files. The result has no files if any of them can't be read. */
  public static SourceLines read(List<Path> files) {
    try {
      List<SourceFile> sources = new ArrayList<>();
      for (Path file : files) {
        sources.add(new SourceFile(file, TextFile.read(file)));
      }
      return new SourceLines(sources);
    } catch (IOException e) {
      return new SourceLines(List.of());
    }
  }

  private static SourceLines sourcesNextTo(Path program) {
    try (Stream<Path> files = Files.list(program.toAbsolutePath().getParent())) {
      return read(files.filter(SourceLines::isSource).sorted().limit(MAX_FILES).toList());
    } catch (IOException e) {
      return new SourceLines(List.of());
    }
  }

  private static boolean isSource(Path file) {
    return Languages.ALL.stream().anyMatch(language -> language.isSource(file))
        && Files.isRegularFile(file);
  }

  /** Returns the source line for each location in {@code text}, prefixed with that location. */
  public List<String> quoteLocationsIn(String text) {
    return LOCATION
        .matcher(text)
        .results()
        .flatMap(location -> quoteLineAt(location).stream())
        .distinct()
        .toList();
  }

  /**
   * Returns the line that contains {@code code}, prefixed with its location; empty unless exactly
   * one line contains it.
   */
  public Optional<String> quoteOnlyLineWith(String code) {
    List<String> lines =
        files.stream()
            .flatMap(
                file -> {
                  List<String> all = file.text().lines().toList();
                  return IntStream.range(0, all.size())
                      .filter(i -> all.get(i).contains(code))
                      .mapToObj(i -> quoted(file, i + 1, all.get(i)));
                })
            .toList();
    return lines.size() == 1 ? Optional.of(lines.get(0)) : Optional.empty();
  }

  /** Quotes nothing if the location fits different lines, in files of the same name. */
  private Optional<String> quoteLineAt(MatchResult location) {
    int number = Integer.parseInt(location.group(2));
    List<String> lines =
        files.stream()
            .filter(file -> file.path().endsWith(location.group(1)))
            .flatMap(
                file ->
                    file.text()
                        .lines()
                        .skip(number - 1L)
                        .limit(1)
                        .map(line -> quoted(file, number, line)))
            .distinct()
            .toList();
    return lines.size() == 1 ? Optional.of(lines.get(0)) : Optional.empty();
  }

  private static String quoted(SourceFile file, int number, String line) {
    return "%s:%d  %s"
        .formatted(
            file.path().getFileName(), number, Printable.text(line.strip(), Integer.MAX_VALUE));
  }
}
