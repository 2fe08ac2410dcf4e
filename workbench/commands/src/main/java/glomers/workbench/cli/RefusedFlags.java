package glomers.workbench.cli;

import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.ISetter;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * Flags that a command does not support but a user may well give: Maelstrom's flags without a
 * meaning here, and the workbench's flags without a meaning for a real Maelstrom. Each is refused
 * with a reason, except {@code --no-ssh}, which is accepted and has no effect.
 */
final class RefusedFlags {
  private static final String TRANSACTIONS =
      "is for Maelstrom's transactional workloads: broadcast has no keys and no transactions";

  private static final String LOGIN =
      "is for logging in to other machines, but all nodes run on this machine";

  private static final String PIPES =
      "has no effect here: nodes always stop when the workbench exits";

  private static final String LOG =
      "is for Jepsen's log, which the workbench does not write. For results as JSON, use --json";

  private static final String NOT_THERE = "is not supported by the real Maelstrom";

  private static final String VIRTUAL = NOT_THERE + ". Use the simulate command instead";

  /** Flags of Maelstrom's test command that have no effect on its broadcast workload either. */
  private static final Map<String, String> MEANINGLESS =
      Map.of(
          "--consistency-models", TRANSACTIONS,
          "--key-count", TRANSACTIONS,
          "--max-txn-length", TRANSACTIONS,
          "--max-writes-per-key", TRANSACTIONS,
          "--username", LOGIN,
          "--password", LOGIN,
          "--ssh-private-key", LOGIN,
          "--strict-host-key-checking", LOGIN);

  /** Flags of Maelstrom's test command that only a real Maelstrom supports. */
  private static final Map<String, String> ONLY_THERE =
      Map.of("--leave-db-running", PIPES, "--logging-json", LOG);

  private static final Map<String, String> OF_PROCESSES =
      Map.of(
          "--test-count", "is for the test command. To simulate many runs, use --seeds",
          "--log-net-send",
              "is for the test command. To see a stored run's messages, read its messages.jsonl",
          "--log-net-recv",
              "is for the test command. To see a stored run's messages, read its messages.jsonl");

  private static final Map<String, String> ONLY_HERE =
      Map.ofEntries(
          Map.entry("--scenario", NOT_THERE + ", which always picks random operations and faults"),
          Map.entry("--store", NOT_THERE + ", which uses its own store directory"),
          Map.entry("--json", NOT_THERE + ", which writes EDN to store/latest/results.edn"),
          Map.entry("--seeds", NOT_THERE + ", which has no seeds"),
          Map.entry("--shard", NOT_THERE + ", which has no seeds"),
          Map.entry("--shrink", NOT_THERE + ", whose runs can't be reproduced"),
          Map.entry("--svg", NOT_THERE + ", which writes messages.svg to its store"),
          Map.entry("--svg-value", NOT_THERE + ", which writes messages.svg to its store"),
          Map.entry("--brief", NOT_THERE + ", which always prints its full results"),
          Map.entry(
              "--no-report", "is not supported by this command, which always writes a report"),
          Map.entry("--open", NOT_THERE + ". After the run, use `analyze store/latest --open`"),
          Map.entry("--exhaustive", VIRTUAL),
          Map.entry("--races", VIRTUAL),
          Map.entry("--values", VIRTUAL),
          Map.entry("--cuts", VIRTUAL),
          Map.entry("--timers", VIRTUAL),
          Map.entry("--max-moves", VIRTUAL),
          Map.entry("--max-states", VIRTUAL),
          Map.entry("--real", NOT_THERE + ", which always runs real processes"));

  /** Has no effect: the workbench never logs in to another machine. */
  private static final String NO_SSH = "--no-ssh";

  private RefusedFlags() {}

  /** Adds the flags to the commands, hidden from the help. */
  static void addTo(CommandLine commandLine) {
    add(commandLine, "test", List.of(MEANINGLESS, ONLY_THERE));
    add(commandLine, "simulate", List.of(MEANINGLESS, ONLY_THERE, OF_PROCESSES));
    add(commandLine, "compare", List.of(MEANINGLESS, ONLY_THERE, OF_PROCESSES));
    add(commandLine, "maelstrom", List.of(MEANINGLESS, ONLY_HERE));
    commandLine.getSubcommands().values().stream()
        .map(CommandLine::getCommandSpec)
        .filter(spec -> spec.findOption("--nodes") != null)
        .forEach(spec -> spec.addOption(OptionSpec.builder(NO_SSH).hidden(true).build()));
  }

  private static void add(CommandLine all, String command, List<Map<String, String>> refused) {
    if (!all.getSubcommands().containsKey(command)) {
      return;
    }
    CommandSpec spec = all.getSubcommands().get(command).getCommandSpec();
    for (Map<String, String> flags : refused) {
      flags.forEach((name, reason) -> spec.addOption(option(spec, name, reason)));
    }
  }

  private static OptionSpec option(CommandSpec spec, String name, String reason) {
    return OptionSpec.builder(name)
        .hidden(true)
        .arity("0..1")
        .type(String.class)
        .setter(new Refusal(spec, name + " " + reason))
        .build();
  }

  private record Refusal(CommandSpec spec, String message) implements ISetter {
    @Override
    public <T> T set(T value) {
      if (value != null) { // picocli first sets null
        throw new ParameterException(spec.commandLine(), message);
      }
      return null;
    }
  }
}
