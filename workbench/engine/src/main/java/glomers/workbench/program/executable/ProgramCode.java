package glomers.workbench.program.executable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The source that is certainly an executable's own, so that pages may show it to other people: a
 * script itself, or the files that a Go or Rust build recorded. A shell script has none, because it
 * usually just starts another program, perhaps with secrets. Immutable.
 *
 * @param executable the file that is executed, without symbolic links
 * @param files the source files, shallowest first
 */
public record ProgramCode(Path executable, List<Path> files) {
  public ProgramCode {
    files = files.stream().sorted(Comparator.comparingInt(Path::getNameCount)).toList();
  }

  /** Finds the source without running the program. A large binary takes a moment to search. */
  public static ProgramCode of(Path program) {
    try {
      Path file = program.toRealPath();
      if (ProgramFile.isCompiled(file)) {
        return new ProgramCode(file, BinarySources.of(file));
      }
      return new ProgramCode(file, ProgramFile.isShellScript(file) ? List.of() : List.of(file));
    } catch (IOException e) {
      return new ProgramCode(program, List.of()); // it has not been built yet
    }
  }

  /** Says in a sentence why there are no {@link #files}. */
  public String whyNone() {
    return ProgramFile.isCompiled(executable)
        ? "This program is a binary, and no source that a Go or Rust build recorded for it was found."
        : "This program is a shell script, which may start any other program, so no code is shown.";
  }

  /** Returns the main source file; empty if that is unclear. */
  public Optional<Path> main() {
    return mainAmong(files);
  }

  /**
   * Picks the only one of some files, or else the first that is named after the executable, or else
   * the first with a conventional name.
   */
  public Optional<Path> mainAmong(List<Path> sources) {
    if (sources.size() == 1) {
      return Optional.of(sources.get(0));
    }
    String stem = executable.getFileName().toString().replaceFirst("\\.[^.]+$", "");
    return Stream.of(Pattern.quote(stem), "main|index")
        .map(name -> "(?i)(" + name + ")\\..*")
        .flatMap(name -> sources.stream().filter(it -> it.getFileName().toString().matches(name)))
        .findFirst();
  }

  public Optional<Language> language() {
    return files.stream().findFirst().flatMap(Language::of);
  }

  /** Returns the files that were modified after the executable. */
  public List<Path> newer() {
    long built = executable.toFile().lastModified();
    return files.stream()
        .filter(file -> executable.toFile().exists() && file.toFile().lastModified() > built)
        .toList();
  }

  /** Returns a warning if the executable may lack the latest edits, judging by timestamps. */
  public Optional<String> staleness() {
    return newer().stream()
        .findFirst()
        .map(source ->
            "%s is older than %s, so you may need to rebuild it"
                .formatted(executable.getFileName(), source.getFileName()));
  }
}
