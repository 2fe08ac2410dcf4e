package glomers.workbench.cli;

import glomers.workbench.program.JavaProject;
import glomers.workbench.runner.NamedProgram;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Settings;
import glomers.workbench.text.Lines;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flag for a Java program of the user's own, from its source. */
@HelpSection.In(HelpSection.PROGRAM)
final class OwnProgramFlag {
  @Option(
      names = "--program",
      paramLabel = "DIR",
      description = "Test the Java source in this directory. Select a challenge with --challenge.")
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

  /** Warns if the project is for a challenge with faults, and no flag says which to inject. */
  void warnIfNoFaults(Scenario scenario, ScenarioFlags flags) {
    boolean isChosen =
        flags.value(Settings.NEMESIS).isPresent() || flags.value(Settings.CHALLENGE).isPresent();
    directory
        .flatMap(path -> new JavaProject(path).challenge())
        .flatMap(Challenge::of)
        .filter(challenge -> !ScenarioBuilder.of(challenge).build().faults().isEmpty())
        .filter(challenge -> !isChosen && scenario.faults().isEmpty())
        .ifPresent(
            challenge ->
                System.err.println(
                    Lines.wrapped(
                        "warning: the project's challenge has faults, but this run has none. To add"
                            + " faults, use --nemesis or --challenge "
                            + challenge.id())));
  }
}
