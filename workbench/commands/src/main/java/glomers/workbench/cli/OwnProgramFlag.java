package glomers.workbench.cli;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.UsageException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flag for a Java program of the user's own, from its source. */
@HelpSection.In(HelpSection.PROGRAM)
final class OwnProgramFlag {
  @Option(
      names = "--program",
      paramLabel = "DIR",
      description = "Test the Java source in this directory.")
  private Optional<Path> directory = Optional.empty();

  /** Whether the flag is given. */
  boolean isGiven() {
    return directory.isPresent();
  }

  /**
   * The program, if the flag is given.
   *
   * @param word the positional argument, which must not name a second program
   */
  Optional<NamedProgram> named(Optional<String> word) {
    if (directory.isPresent() && word.isPresent()) {
      throw new UsageException(
          "--program can't be used with '%s': both specify the program to test. To choose a challenge, use --challenge"
              .formatted(word.get()));
    }
    return directory.map(NamedProgram.Project::ofFlag);
  }
}
