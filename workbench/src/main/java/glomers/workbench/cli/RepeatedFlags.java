package glomers.workbench.cli;

import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Settings;
import java.util.List;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Rejects single-valued flags that are given more than once. Flags that Maelstrom also has are
 * exempt, because wrapper scripts repeat them to override defaults. As in Maelstrom, the last value
 * wins.
 */
final class RepeatedFlags {
  /** The Maelstrom flags that have no corresponding {@link Setting}. */
  private static final Set<String> MAELSTROM_FLAGS =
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

  static void addTo(CommandLine commandLine) {
    commandLine.setOverwrittenOptionsAllowed(true);
    commandLine.setExecutionStrategy(
        parsed -> {
          parsed.subcommands().forEach(RepeatedFlags::check);
          return new CommandLine.RunLast().execute(parsed);
        });
  }

  /**
   * Returns a flag's last value as typed, or all values joined by commas if it is multi-valued.
   * Maelstrom's fault {@code kill} hits some nodes or all, so it becomes {@code crash,blackout}.
   */
  static String value(OptionSpec option) {
    List<String> values = option.originalStringValues();
    if (option.userObject() == Settings.NEMESIS) {
      return String.join(",", values).replaceAll("(?i)(?<![^, ])kill(?![^, ])", "crash,blackout");
    }
    return option.isMultiValue() || values.isEmpty()
        ? String.join(",", values)
        : values.get(values.size() - 1);
  }

  private static void check(ParseResult command) {
    for (OptionSpec option : command.matchedOptionsSet()) {
      boolean isMaelstromFlag =
          option.userObject() instanceof Setting<?> setting
              ? setting.isInMaelstrom()
              : MAELSTROM_FLAGS.contains(option.longestName());
      long times = command.matchedOptions().stream().filter(option::equals).count();
      if (times > 1 && !option.isMultiValue() && !isMaelstromFlag) {
        throw new ParameterException(
            command.commandSpec().commandLine(), option.longestName() + " can only be given once");
      }
    }
  }
}
