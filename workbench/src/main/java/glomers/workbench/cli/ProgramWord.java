package glomers.workbench.cli;

import glomers.workbench.cli.NamedProgram.Executable;
import glomers.workbench.cli.NamedProgram.Ours;
import glomers.workbench.cli.NamedProgram.Project;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.scenario.Challenge;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.ParameterException;

/**
 * Decides which program a word of the command line names: a part, or else a path that exists, or
 * else one of our other programs. Immutable.
 */
record ProgramWord(String word, Glomers glomers) {
  /** What a word can name, for the help and for errors. */
  static final String KINDS = "a directory with Java source, an executable file, or one of ours";

  /** The error about a command line that names no program. */
  static final String NONE = "say which program to test: " + KINDS + ", such as " + PartNames.ANY;

  /**
   * The program.
   *
   * @throws ParameterException if the word names none
   */
  NamedProgram program() {
    return find().orElseThrow(() -> glomers.bad(unknown(word)));
  }

  /** The program, if the word names one. A part's own directory names that part. */
  Optional<NamedProgram> find() {
    // An empty word would be the current directory, but is more likely a variable that is not set.
    return word.isEmpty() ? Optional.empty() : findToEdit(false).map(ProgramWord::orPart);
  }

  /**
   * The same for {@code learn}, where a part's directory is a project that the user edits.
   *
   * @param isBuilt whether a build makes the file, which then need not exist yet
   */
  Optional<NamedProgram> findToEdit(boolean isBuilt) {
    Path path = DeprecatedPaths.resolve(glomers.path(word));
    if (PartNames.NAMES.contains(word) || !(isBuilt || Files.exists(path))) {
      return OurProgram.named(word).map(Ours::new);
    }
    return Optional.of(
        Files.isDirectory(path)
            ? new Project(path, new JavaProject(path).challenge(), Optional.empty())
            : new Executable(path, Optional.empty(), Optional.empty()));
  }

  /** Whether two programs are one, however their paths are written. */
  static boolean isSame(NamedProgram one, NamedProgram other) {
    return (one instanceof Ours || other instanceof Ours)
        ? one.equals(other)
        : isSameFile(one.path(), other.path());
  }

  /** The error about a word that names no program. */
  static String unknown(String word) {
    return "there is no '%s': name %s: %s%s"
        .formatted(word, KINDS, String.join(", ", OurProgram.NAMES), hint(word));
  }

  /** Suggests a name for 3B, part-3b, batch and 3c-bacth, but none for a directory like my-3b. */
  private static String hint(String word) {
    if (Challenge.of(word).isPresent()) {
      return PartNames.challengeHint(word);
    }
    String bare = word.toLowerCase(Locale.ROOT).replaceFirst("^part-?", "");
    String whole =
        OurProgram.NAMES.stream().filter(it -> it.endsWith("-" + bare)).findFirst().orElse(bare);
    return NearestWord.question(whole, OurProgram.NAMES);
  }

  private static NamedProgram orPart(NamedProgram named) {
    return Challenge.parts().stream()
        .<NamedProgram>map(part -> new Ours(OurProgram.solving(part)))
        .filter(part -> named instanceof Project && isSameFile(part.path(), named.path()))
        .findFirst()
        .orElse(named);
  }

  private static boolean isSameFile(Path one, Path other) {
    try {
      return one.toRealPath().equals(other.toRealPath());
    } catch (IOException e) {
      return false; // one of them does not exist
    }
  }
}
