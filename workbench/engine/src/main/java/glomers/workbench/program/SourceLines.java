package glomers.workbench.program;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.text.Printable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Quotes lines of a program's source. Immutable. */
public record SourceLines(List<SourceFile> files) {
  public SourceLines {
    files = List.copyOf(files);
  }

  /** Reads a project's source files. The result has no files if the source is unavailable. */
  public static SourceLines of(JavaProject project) {
    try {
      return new SourceLines(project.read());
    } catch (ProgramException e) {
      return new SourceLines(List.of()); // the source is no longer readable, so quote nothing
    }
  }

  /** Reads the given files. The result has no files if any of them can't be read. */
  public static SourceLines read(List<Path> files) {
    try {
      List<SourceFile> sources = new ArrayList<>();
      for (Path file : files) {
        sources.add(new SourceFile(file, Files.readString(file)));
      }
      return new SourceLines(sources);
    } catch (IOException e) {
      return new SourceLines(List.of());
    }
  }

  /** Returns the source line at each location, prefixed with that location, without repeats. */
  public List<String> quote(List<SourceLocation> locations) {
    return locations.stream()
        .distinct()
        .flatMap(location -> codeAt(location).map(code -> location + "  " + code).stream())
        .toList();
  }

  /** Locates the line that contains {@code code}; empty unless exactly one line contains it. */
  public Optional<SourceLocation> onlyLineWith(String code) {
    List<SourceLocation> found = new ArrayList<>();
    for (SourceFile file : files) {
      List<String> lines = file.text().lines().toList();
      IntStream.range(0, lines.size())
          .filter(i -> lines.get(i).contains(code))
          .forEach(i -> found.add(new SourceLocation(file.path().getFileName().toString(), i + 1)));
    }
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  /**
   * Returns a line's printable code; empty if the location fits different lines, in files of the
   * same name.
   */
  public Optional<String> codeAt(SourceLocation location) {
    List<String> lines =
        files.stream()
            .filter(file -> location.isKnown() && location.isIn(file.path()))
            .flatMap(file -> file.text().lines().skip(location.line() - 1L).limit(1))
            .map(line -> Printable.of(line.strip()))
            .distinct()
            .toList();
    return lines.size() == 1 ? Optional.of(lines.get(0)) : Optional.empty();
  }
}
