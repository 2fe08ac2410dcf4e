package glomers.workbench.console;

import glomers.workbench.console.NamedProgram.Executable;
import glomers.workbench.console.NamedProgram.Ours;
import glomers.workbench.console.NamedProgram.Project;
import glomers.workbench.program.OurProgram;
import glomers.workbench.scenario.Challenge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Resolves a command-line argument to a program. It tries the workbook's parts first, then existing
 * paths, and then the workbook's other programs. Immutable.
 *
 * @param directory the directory in which relative paths begin
 */
public record ProgramWord(String word, Path directory) {
  /** Describes the accepted kinds of program, for help and error messages. */
  public static final String KINDS =
      "a directory with Java source, an executable file, or one of our programs";

  /** The error message for a command line that specifies no program. */
  public static final String NONE =
      "specify a program to test: " + KINDS + ", such as " + PartNames.ANY;

  /**
   * Returns the program that the argument refers to.
   *
   * @throws UsageException if there is no such program
   */
  public NamedProgram program() {
    return find().orElseThrow(() -> new UsageException(unknown(word)));
  }

  /** Looks up the program. A workbook directory such as {@code part-3b} resolves to that part. */
  public Optional<NamedProgram> find() {
    // An empty argument is probably an unset shell variable, so don't treat it as the path ".".
    return word.isEmpty()
        ? Optional.empty()
        : findToEdit(false).map(ProgramWord::resolvePartDirectory);
  }

  /**
   * Looks up the program for {@code learn}. Unlike {@link #find}, this treats a workbook directory
   * such as {@code part-3b} as the user's own project.
   *
   * @param isBuilt whether a build command creates the executable, so that it need not exist yet
   */
  public Optional<NamedProgram> findToEdit(boolean isBuilt) {
    Path path = directory.resolve(word);
    if (PartNames.NAMES.contains(word) || !(isBuilt || Files.exists(path))) {
      return OurProgram.named(word).map(Ours::new);
    }
    return Optional.of(
        Files.isDirectory(path)
            ? new Project(path, Optional.empty())
            : new Executable(path, Optional.empty(), Optional.empty()));
  }

  /**
   * Looks up one of our programs for {@code new --from}. Here, an existing directory wins over any
   * of our names, unless it is a part's directory.
   *
   * @param path the argument, resolved against {@code directory}
   */
  public static Optional<OurProgram> oursToCopy(Path path, Path directory) {
    return Files.isDirectory(path)
        ? OurProgram.PARTS.stream()
            .filter(part -> isSameFile(new Ours(part).path(), path))
            .findFirst()
        : OurProgram.ALL.stream()
            .filter(ours -> directory.resolve(ours.name()).equals(path))
            .findFirst();
  }

  /** Whether two programs are the same, even if their paths are spelled differently. */
  public static boolean isSame(NamedProgram one, NamedProgram other) {
    return (one instanceof Ours || other instanceof Ours)
        ? one.equals(other)
        : isSameFile(one.path(), other.path());
  }

  /** Returns the error message for an argument that matches no program. */
  public static String unknown(String word) {
    return noSuchProgram(word, KINDS);
  }

  /** Like {@link #unknown(String)}, for a simulation, which can't run an executable file. */
  public static String unknownInSimulation(String word) {
    return noSuchProgram(word, "a directory with Java source, or one of our programs");
  }

  private static String noSuchProgram(String word, String kinds) {
    String hint = Challenge.of(word).isPresent() ? PartNames.challengeHint(word) : "";
    return "there is no program '%s'. Specify %s: %s%s"
        .formatted(word, kinds, String.join(", ", OurProgram.NAMES), hint);
  }

  private static NamedProgram resolvePartDirectory(NamedProgram named) {
    return OurProgram.PARTS.stream()
        .<NamedProgram>map(Ours::new)
        .filter(part -> named instanceof Project && isSameFile(part.path(), named.path()))
        .findFirst()
        .orElse(named);
  }

  private static boolean isSameFile(Path one, Path other) {
    try {
      return one.toRealPath().equals(other.toRealPath());
    } catch (IOException e) {
      return false; // a path can't be resolved, so treat the files as different
    }
  }
}
