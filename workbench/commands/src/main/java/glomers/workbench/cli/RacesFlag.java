package glomers.workbench.cli;

import glomers.workbench.console.UsageException;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --races} flag, which searches a program for data races and failing interleavings. */
@HelpSection.In(HelpSection.SEARCH)
final class RacesFlag {
  private static final String RACES = "--races";
  private static final Set<String> COMPATIBLE_FLAGS = Set.of(RACES, "--program", "--json");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = RACES,
      description =
          "Look for data races, and for an interleaving of threads that breaks the program.")
  private boolean races;

  /** Whether {@code --races} was given. Reports a usage error if another flag conflicts with it. */
  boolean wanted() {
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      if (races && !COMPATIBLE_FLAGS.contains(option.longestName())) {
        throw new UsageException(
            option.longestName() + " can't be used with --races, which always runs the same test");
      }
    }
    return races;
  }
}
