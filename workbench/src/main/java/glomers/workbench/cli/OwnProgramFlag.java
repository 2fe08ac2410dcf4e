package glomers.workbench.cli;

import glomers.workbench.runner.NamedProgram;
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
   * @param challenge the word beside the flag
   */
  Optional<NamedProgram> named(Optional<String> challenge) {
    directory.ifPresent(given -> challenge.ifPresent(ScenarioFlags::challenge));
    return directory.map(given -> NamedProgram.Project.ofFlag(given, challenge));
  }
}
