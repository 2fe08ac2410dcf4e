package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.explore.Bound;
import glomers.workbench.explore.Exploration;
import glomers.workbench.runner.UsageException;
import glomers.workbench.scenario.Settings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code --exhaustive} flag, and the flags that bound its state space. */
@HelpSection.In(HelpSection.EXHAUSTIVE)
final class ExhaustiveFlags {
  private static final String EXHAUSTIVE = "--exhaustive";

  /** The flags that apply both with {@code --exhaustive} and without it. */
  private static final Set<String> SHARED =
      Set.of(
          "--program",
          "--node-count",
          "--topology",
          "--workload",
          "--json",
          "--store",
          "--no-report",
          "--open");

  private static final Set<String> OWN =
      Set.of("--values", "--cuts", "--timers", "--early-timers", "--overtaking", "--max-states");

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  @Option(
      names = EXHAUSTIVE,
      description =
          "Try every order of events in a small cluster, by default with 3 nodes. The other flags"
              + " in this section tune the search.")
  private boolean exhaustive;

  @Option(
      names = "--values",
      paramLabel = "N",
      description = "How many values to broadcast (default: 2).")
  private int values = Bound.DEFAULT.values();

  @Option(
      names = "--cuts",
      paramLabel = "N",
      description = "The maximum number of partitions per run (default: 1).")
  private int cuts = Bound.DEFAULT.cuts();

  @Option(
      names = "--timers",
      paramLabel = "N",
      description =
          "How many timers may fire during a run (default: 1). Any other timers fire at the end, in"
              + " order.")
  private int timers = Bound.DEFAULT.timers();

  @Option(names = "--early-timers", description = "Let timers fire while messages are in flight.")
  private boolean earlyTimers;

  @Option(
      names = "--overtaking",
      description = "Let messages on the same link overtake each other.")
  private boolean overtaking;

  @Option(
      names = "--max-states",
      paramLabel = "N",
      description = "Give up after this many states (default: 50000000).")
  private long maxStates = Bound.DEFAULT.maxStates();

  /** Whether {@code --exhaustive} is given. */
  boolean wanted() {
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName();
      if (exhaustive && !name.equals(EXHAUSTIVE) && !OWN.contains(name) && !SHARED.contains(name)) {
        throw new UsageException(
            name
                + " can't be used with --exhaustive, which tries every order of events instead of"
                + " simulating one run");
      }
      if (!exhaustive && OWN.contains(name)) {
        throw new UsageException(name + " needs " + EXHAUSTIVE);
      }
    }
    return exhaustive;
  }

  /** Returns the exploration of a program within the flags' bound. */
  Exploration exploration(Supplier<NodeProgram> node, List<String> args, ScenarioFlags flags) {
    Optional<Long> nodes = flags.value(Settings.NODE_COUNT);
    return Exploration.of(node)
        .args(args)
        .nodes(nodes.map(ExhaustiveFlags::clamped).orElse(Bound.DEFAULT.nodes()))
        .values(values)
        .cuts(cuts)
        .timers(timers)
        .earlyTimers(earlyTimers)
        .overtaking(overtaking)
        .maxStates(maxStates)
        .topology(flags.value(Settings.TOPOLOGY).orElse(Bound.DEFAULT.topology()));
  }

  /** The nearest count that fits; one that does not is out of every bound. */
  private static int clamped(long count) {
    return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, count));
  }
}
