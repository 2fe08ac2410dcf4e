package glomers.workbench.cli;

import glomers.workbench.console.Programs;
import glomers.workbench.console.UsageException;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.Rules;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --exhaustive} flag, and the flags that bound its search. */
@HelpSection.In(HelpSection.EXHAUSTIVE)
final class ExhaustiveFlags {
  private static final String EXHAUSTIVE = "--exhaustive";

  /** The flags that apply both with {@code --exhaustive} and without it. */
  private static final Set<String> SHARED =
      Set.of(
          "--program",
          "--node-count",
          "--topology",
          "--challenge",
          "--workload",
          "--json",
          "--store",
          "--no-report",
          "--open");

  private static final Set<String> OWN =
      Set.of("--values", "--cuts", "--timers", "--max-moves", "--max-states");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = EXHAUSTIVE,
      description =
          "Play all short games of the command play, and show a shortest win. Nodes crash only in"
              + " the challenge crash. --challenge 3a means one node, and 3a and 3b mean no cuts or drops."
              + " The other flags in this section tune the search.")
  private boolean exhaustive;

  @Option(
      names = "--max-moves",
      paramLabel = "N",
      description = "The most moves in a game, not counting end (default: 5).")
  private Optional<Integer> maxMoves = Optional.empty();

  @Option(
      names = "--values",
      paramLabel = "N",
      description = "The most values in a game (default: 3).")
  private Optional<Integer> values = Optional.empty();

  @Option(
      names = "--cuts",
      paramLabel = "N",
      description = "The most cuts and drops in a game (default: no limit).")
  private Optional<Integer> cuts = Optional.empty();

  @Option(
      names = "--timers",
      paramLabel = "N",
      description = "The most waits in a game (default: no limit).")
  private Optional<Integer> timers = Optional.empty();

  @Option(
      names = "--max-states",
      paramLabel = "N",
      description = "Give up after this many states (default: 5000000).")
  private Optional<Long> maxStates = Optional.empty();

  /** Whether {@code --exhaustive} is given. */
  boolean wanted() {
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName();
      if (exhaustive && !name.equals(EXHAUSTIVE) && !OWN.contains(name) && !SHARED.contains(name)) {
        throw new UsageException(
            name
                + " can't be used with --exhaustive, which plays all short games instead of"
                + " simulating one run");
      }
      if (!exhaustive && OWN.contains(name)) {
        throw new UsageException(name + " needs " + EXHAUSTIVE);
      }
    }
    return exhaustive;
  }

  /**
   * Returns the exploration of a program within the flags' bound.
   *
   * @param own the program's own challenge, which {@code --challenge} overrides. Only that flag
   *     limits the nodes and the cuts
   * @throws IllegalArgumentException with a message for the user, if a limit is out of range
   */
  Exploration exploration(SystemUnderTest system, Optional<String> own, ScenarioFlags flags) {
    Optional<Long> nodes = flags.value(Settings.NODE_COUNT);
    Optional<Challenge> given = flags.value(Settings.CHALLENGE);
    Optional<Challenge> challenge = given.or(() -> own.flatMap(Challenge::of));
    Scenario limits = ScenarioBuilder.of(given.orElse(Challenge.DEFAULT).solved()).build();
    Exploration exploration = Exploration.of(Programs.inProcess(system)).args(system.args());
    exploration.crashes(challenge.equals(Optional.of(Challenge.CRASH)));
    flags.value(Settings.TOPOLOGY).ifPresent(exploration::topology);
    maxMoves.ifPresent(exploration::maxMoves);
    values.ifPresent(exploration::values);
    exploration.cuts(cuts.orElse(limits.faults().isEmpty() ? 0 : Rules.MAX_MOVES));
    timers.ifPresent(exploration::timers);
    maxStates.ifPresent(exploration::maxStates);
    int usual = Math.min(limits.nodeCount(), Rules.FREE.nodes());
    return exploration.nodes(nodes.map(ExhaustiveFlags::clamped).orElse(usual));
  }

  /** Returns the given flags that decide the search, as words. */
  List<String> words(ScenarioFlags flags) {
    List<String> words = new ArrayList<>(List.of(EXHAUSTIVE));
    words.addAll(flags.words());
    command.commandLine().getParseResult().matchedOptions().stream()
        .distinct()
        .filter(option -> OWN.contains(option.longestName()))
        .forEach(
            it -> words.addAll(List.of(it.longestName(), it.originalStringValues().getLast())));
    return words;
  }

  /** The nearest count that fits; one that does not is out of every bound. */
  private static int clamped(long count) {
    return Math.clamp(count, Integer.MIN_VALUE, Integer.MAX_VALUE);
  }
}
