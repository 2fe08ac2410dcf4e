package glomers.workbench.cli;

import glomers.workbench.console.ProgramWord;
import glomers.workbench.scenario.Format;
import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Settings;
import glomers.workbench.text.Series;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Error messages about the command line. */
final class ArgumentErrors {
  /** What an argument accepts, by the label of its value in the help. */
  private static final Map<String, String> TAKES =
      Map.ofEntries(
          Map.entry("SPEC", Settings.TOPOLOGY.format().takes()),
          Map.entry("N", "a whole number, such as 5"),
          Map.entry("N|A..B", "a number of seeds, such as 1000, or a range, such as 5..9"),
          Map.entry("I/N", "a shard, such as 0/4 (the first of four)"),
          Map.entry("ID", "a challenge, such as 3d"),
          Map.entry("NAME", "a workload's name (broadcast)"),
          Map.entry("NODE", "a node's name, such as n1"),
          Map.entry("PROGRAM", ProgramWord.KINDS),
          Map.entry("MOVES", "a list of moves, such as 'give n0; wait; end'"),
          Map.entry("FILE", "a file"),
          Map.entry("DIR", "a directory"),
          Map.entry("STEP", "the name of a step that can be skipped, such as storm"),
          Map.entry("PAGE", "a page of the manual, such as part-3a"),
          Map.entry("HISTORY", "a history file or its directory, such as store/latest"),
          Map.entry("COMMAND", "a command, such as make"));

  /** A whole number, which an argument refuses only if it has no room for it. */
  private static final Pattern NUMBER = Pattern.compile("[-+]?\\d+n?");

  private static final Pattern SMALL = Pattern.compile("-.*|0+n?");

  private ArgumentErrors() {}

  /**
   * One line that names the error, and a suggestion. {@code all} builds a parser with every
   * command.
   */
  static String message(ParameterException e, Supplier<CommandLine> all) {
    if (e instanceof UnmatchedArgumentException unmatched) {
      return unmatched.isUnknownOption() ? unknownFlag(unmatched, all) : unmatched(unmatched);
    }
    if (e instanceof MissingParameterException missing && !missing.getMissing().isEmpty()) {
      ArgSpec arg = missing.getMissing().get(0);
      return name(arg) + " takes " + takes(arg) + ", but got nothing";
    }
    return e.getArgSpec() != null && e.getValue() != null
        ? refusal(
            name(e.getArgSpec()), takes(e.getArgSpec()), isWhole(e.getArgSpec()), e.getValue())
        : e.getMessage();
  }

  /** Why an argument does not accept a value. */
  static String refusal(Setting<?> setting, String value) {
    Format<?> format = setting.format();
    return refusal(
        setting.flag(), format.takes(), format.kind() == Format.Kind.WHOLE_NUMBER, value);
  }

  private static String refusal(String name, String takes, boolean isWhole, String value) {
    return isWhole && NUMBER.matcher(value).matches()
        ? "%s takes a whole number, but %s is too %s"
            .formatted(name, value, SMALL.matcher(value).matches() ? "small" : "large")
        : "invalid value '%s' for %s: expected %s".formatted(value, name, takes);
  }

  /** What an argument accepts. */
  static String takes(ArgSpec arg) {
    return arg.userObject() instanceof Setting<?> setting
        ? setting.format().takes()
        : TAKES.getOrDefault(arg.paramLabel(), arg.paramLabel());
  }

  private static boolean isWhole(ArgSpec arg) {
    return List.of(int.class, Integer.class, long.class, Long.class)
        .contains(arg.auxiliaryTypes()[0]);
  }

  private static String unmatched(UnmatchedArgumentException e) {
    CommandLine command = e.getCommandLine();
    String word = e.getUnmatched().get(0);
    if (command.getSubcommands().isEmpty()) {
      return "unexpected argument: '" + word + "'";
    }
    return noCommand(word, List.copyOf(command.getSubcommands().keySet()));
  }

  /** The error about a word that is no command. */
  static String noCommand(String word, List<String> commands) {
    String advice =
        word.equals("serve") // Maelstrom's command for its results
            ? ": reports need no server. Open store/latest/report.html, or add --open to a"
                + " test"
            : ". Choose one of " + String.join(", ", commands);
    return "there is no command '" + word + "'" + advice;
  }

  private static String unknownFlag(UnmatchedArgumentException e, Supplier<CommandLine> all) {
    CommandLine command = e.getCommandLine();
    String flag = e.getUnmatched().get(0).split("=", -1)[0];
    String message = command.getCommandName() + " has no flag " + flag;
    List<String> others = others(flag, all.get());
    if (!others.isEmpty()) {
      return message + ". Commands that accept it: " + String.join(", ", others);
    }
    boolean runsNodes = command.getCommand() instanceof NodeCommand;
    List<String> similar = e.getSuggestions().stream().filter(shown(command)::contains).toList();
    return message
        + (similar.isEmpty() ? "" : ", but it has " + Series.of(similar, "and"))
        + (runsNodes ? ". Arguments for the nodes follow a lone --" : "");
  }

  /** The commands that have a flag. */
  private static List<String> others(String flag, CommandLine all) {
    return all.getSubcommands().values().stream()
        .filter(other -> shown(other).contains(flag))
        .map(CommandLine::getCommandName)
        .toList();
  }

  /** The flags of a command that its help shows. Hidden flags exist only to be refused. */
  private static List<String> shown(CommandLine command) {
    return command.getCommandSpec().options().stream()
        .filter(option -> !option.hidden())
        .flatMap(option -> Stream.of(option.names()))
        .toList();
  }

  private static String name(ArgSpec arg) {
    return arg instanceof OptionSpec option ? option.longestName() : arg.command().name();
  }
}
