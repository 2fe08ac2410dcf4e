package glomers.workbench.cli;

import glomers.workbench.scenario.Setting;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * A flag of Maelstrom's takes its last value, as it does there, because wrapper scripts append to
 * their defaults. Any other flag with one value must not be repeated.
 */
final class RepeatedFlags {
  /** Maelstrom's flags that are not settings. */
  private static final Set<String> OF_MAELSTROM =
      Set.of(
          "--bin",
          "--workload",
          "--nodes-file",
          "--test-count",
          "--log-stderr",
          "--log-net-send",
          "--log-net-recv",
          "--no-ssh",
          "--leave-db-running",
          "--logging-json");

  private RepeatedFlags() {}

  static void addTo(CommandLine all) {
    all.setOverwrittenOptionsAllowed(true);
    all.setExecutionStrategy(
        parsed -> {
          parsed.subcommands().forEach(RepeatedFlags::check);
          return new CommandLine.RunLast().execute(parsed);
        });
  }

  /** The value of a flag as it was typed; the values of a flag that adds up, with commas. */
  static String value(OptionSpec option) {
    List<String> values = option.originalStringValues();
    return option.isMultiValue() || values.isEmpty()
        ? String.join(",", values)
        : values.get(values.size() - 1);
  }

  private static void check(ParseResult command) {
    for (OptionSpec option : command.matchedOptionsSet()) {
      boolean isMaelstroms =
          option.userObject() instanceof Setting<?> setting
              ? setting.isInMaelstrom()
              : OF_MAELSTROM.contains(option.longestName());
      long times = command.matchedOptions().stream().filter(option::equals).count();
      if (times > 1 && !option.isMultiValue() && !isMaelstroms) {
        throw new ParameterException(
            command.commandSpec().commandLine(), option.longestName() + " is repeated");
      }
    }
  }
}
