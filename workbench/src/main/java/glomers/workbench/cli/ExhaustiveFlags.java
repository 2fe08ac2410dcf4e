package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.explain.Recording;
import glomers.workbench.explore.Bound;
import glomers.workbench.explore.Exploration;
import glomers.workbench.explore.ExplorationResult;
import glomers.workbench.page.CounterexamplePage;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.ExplorationText;
import glomers.workbench.report.Results;
import glomers.workbench.report.Row;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.scenario.Settings;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * {@code --exhaustive}: explores every schedule of a small state space; and the flags for its
 * bound.
 */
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
      description = "Run every schedule of a small state space, by default with 3 nodes.")
  private boolean exhaustive;

  @Option(
      names = "--values",
      paramLabel = "N",
      description =
          "With --exhaustive: how many values to broadcast, each at a different node (default: 2).")
  private int values = Bound.DEFAULT.values();

  @Option(
      names = "--cuts",
      paramLabel = "N",
      description = "With --exhaustive: how often to cut the network in two (default: 1).")
  private int cuts = Bound.DEFAULT.cuts();

  @Option(
      names = "--timers",
      paramLabel = "N",
      description =
          "With --exhaustive: how many timers, on all nodes together, fire at every possible"
              + " moment. The others fire in order at the end (default: 1).")
  private int timers = Bound.DEFAULT.timers();

  @Option(
      names = "--early-timers",
      description = "With --exhaustive: let timers fire while messages are in flight.")
  private boolean earlyTimers;

  @Option(
      names = "--overtaking",
      description = "With --exhaustive: let messages from one node to another overtake each other.")
  private boolean overtaking;

  @Option(
      names = "--max-states",
      paramLabel = "N",
      description = "With --exhaustive: give up after this many states (default: 50000000).")
  private long maxStates = Bound.DEFAULT.maxStates();

  /** Whether {@code --exhaustive} is given. */
  boolean wanted(ScenarioFlags flags) {
    for (OptionSpec option : command.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName();
      if (exhaustive && !name.equals(EXHAUSTIVE) && !OWN.contains(name) && !SHARED.contains(name)) {
        throw flags.bad(
            name
                + " and "
                + EXHAUSTIVE
                + " don't go together: --exhaustive runs every schedule, and has no times");
      }
      if (!exhaustive && OWN.contains(name)) {
        throw flags.bad(name + " needs " + EXHAUSTIVE);
      }
    }
    return exhaustive;
  }

  /**
   * Explores, prints the result, stores a counterexample, and returns the exit status.
   *
   * @throws IOException if it can't be stored
   */
  int run(SystemUnderTest system, Supplier<NodeProgram> node, ScenarioFlags flags, StoreFlags store)
      throws IOException {
    Exploration exploration =
        Exploration.of(node)
            .args(system.args())
            .nodes(
                flags
                    .value(Settings.NODE_COUNT)
                    .map(ExhaustiveFlags::clamped)
                    .orElse(Bound.DEFAULT.nodes()))
            .values(values)
            .cuts(cuts)
            .timers(timers)
            .earlyTimers(earlyTimers)
            .overtaking(overtaking)
            .maxStates(maxStates)
            .topology(flags.value(Settings.TOPOLOGY).orElse(Bound.DEFAULT.topology()));
    ExplorationResult explored;
    long begin = System.nanoTime();
    try {
      String title = system.name() + ": " + ExplorationText.bound(exploration.bound());
      store.say(Lines.wrapped(title));
      try (ProgressLine line =
          ProgressLine.of(
              system.name() + " exhaustively",
              bar -> bar.setUnit(" states", 1).setInitialMax(-1).showSpeed().hideEta())) {
        explored = exploration.onProgress(states -> line.show(states, "")).run();
        if (explored.verdict() == Verdict.INVALID && LoadedProgram.stopPooling(node)) {
          explored = exploration.run(); // pooled classes can be wrong
        }
      }
    } catch (IllegalArgumentException e) {
      throw flags.bad(e.getMessage());
    }
    double seconds = (System.nanoTime() - begin) / (double) TimeUnit.SECONDS.toNanos(1);
    String repeat = command(system, exploration.bound());
    Map<String, Object> results = ExplorationText.json(explored, repeat);
    Optional<Path> page = store(system, explored, results, store);
    if (store.json()) {
      System.out.println(Results.json(results));
    } else {
      Paint paint = Paint.stdout();
      System.out.print(paint.block(ExplorationText.block(explored), explored.verdict(), List.of()));
      System.out.println(new Row("took", String.format(Locale.ROOT, "%.1f s", seconds)));
      page.ifPresent(file -> System.out.println(Row.exact("report", file)));
      System.out.println(Row.repeating(repeat));
      System.out.println(paint.lastLine(explored.verdict()));
    }
    store.open(page);
    return VerdictText.exitStatus(explored.verdict());
  }

  /** The nearest count that fits; one that does not is out of every bound. */
  private static int clamped(long count) {
    return (int) Math.max(Integer.MIN_VALUE, Math.min(Integer.MAX_VALUE, count));
  }

  /** Writes the page of a counterexample, if there is one. */
  private static Optional<Path> store(
      SystemUnderTest system,
      ExplorationResult explored,
      Map<String, Object> results,
      StoreFlags store)
      throws IOException {
    if (explored.counterexample().isEmpty() || !store.wantsPage()) {
      return Optional.empty();
    }
    Store directory = Store.create(store.store(), "exhaustive-" + system.name());
    directory.writeResults(results);
    CounterexamplePage.write(
        directory.counterexample(),
        system.name() + ": " + ExplorationText.bound(explored.bound()),
        explored,
        Recording.of(directory.messages(), explored.counterexample().get().run()),
        results);
    directory.makeLatest();
    return Optional.of(directory.counterexample());
  }

  private static String command(SystemUnderTest system, Bound bound) {
    List<String> flags = new ArrayList<>(List.of(EXHAUSTIVE));
    add(flags, "--node-count", bound.nodes());
    add(flags, "--values", bound.values());
    add(flags, "--cuts", bound.cuts());
    add(flags, "--timers", bound.timers());
    if (bound.earlyTimers()) {
      flags.add("--early-timers");
    }
    if (bound.overtaking()) {
      flags.add("--overtaking");
    }
    add(flags, "--max-states", bound.maxStates());
    if (bound.topology() != Bound.DEFAULT.topology()) {
      add(flags, "--topology", bound.topology());
    }
    return RepeatCommand.of("simulate", system, flags);
  }

  private static void add(List<String> flags, String flag, Object value) {
    flags.addAll(List.of(flag, value.toString()));
  }
}
