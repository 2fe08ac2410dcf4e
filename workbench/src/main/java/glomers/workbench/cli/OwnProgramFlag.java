package glomers.workbench.cli;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Settings;
import glomers.workbench.text.Lines;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flag for a Java program of the user's own, from its source. */
final class OwnProgramFlag {
  @Option(
      names = "--program",
      paramLabel = "DIR",
      description =
          "Test your own Java program instead of ours, from the source in this directory (default:"
              + " our solution).")
  private Optional<Path> directory = Optional.empty();

  /** Whether the flag is given. */
  boolean isGiven() {
    return directory.isPresent();
  }

  /** The directory, which must be given. */
  Path directory() {
    return directory.orElseThrow();
  }

  /** Refuses it together with {@code --bin}. */
  void refuseWith(Optional<Path> bin, ScenarioFlags flags) {
    if (isGiven() && bin.isPresent()) {
      throw flags.bad("--bin and --program don't go together: each names the program to test");
    }
  }

  /** Refuses the directory of a program that is named as if it were a part. */
  void refuseAsPart(Optional<String> part, Glomers glomers, ScenarioFlags flags) {
    Optional<String> directory =
        part.filter(word -> !isGiven() && !word.isBlank() && !PartNames.NAMES.contains(word))
            .filter(word -> Files.isDirectory(glomers.path(word)));
    if (directory.isPresent()) {
      String quoted = RepeatCommand.quoted(directory.get());
      throw flags.bad(
          quoted + " is a directory. To test the program in it, use --program " + quoted);
    }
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
                        "warning: this run has no faults, but the project's challenge does. To add them, use --challenge "
                            + challenge.id())));
  }

  /**
   * The program, compiled, if the flag is given.
   *
   * @param simulated whether it will be simulated, or else run as processes
   * @throws UserException if it can't be compiled, loaded or, where wanted, simulated
   */
  Optional<SystemUnderTest> read(List<String> args, boolean simulated) throws UserException {
    return directory.isPresent()
        ? Optional.of(OwnProgram.of(directory.get(), args, simulated))
        : Optional.empty();
  }
}
