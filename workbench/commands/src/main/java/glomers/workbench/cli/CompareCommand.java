package glomers.workbench.cli;

import glomers.workbench.compare.Comparison;
import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Executable;
import glomers.workbench.console.NamedProgram.Ours;
import glomers.workbench.console.NotSimulatedException;
import glomers.workbench.console.PartNames;
import glomers.workbench.console.ScenarioArguments;
import glomers.workbench.console.UsageException;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.scenario.Settings;
import glomers.workbench.scenario.file.ScenarioFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** {@code glomers compare}: runs programs in the scenario of every challenge, side by side. */
@Command(
    name = "compare",
    description = {
      "Compares programs side by side in challenges 3a to 3c, and with 25 nodes.",
      "If you name only one program, our solutions run too. The name 3c selects 3c-flood and"
          + " 3c-origin. Use flags such as --nemesis to run a custom scenario instead of the"
          + " challenges.",
      "The manual page `test` explains which runs decide the exit status."
    },
    customSynopsis = "glomers compare [PROGRAM]... [flags] [-- node args]",
    footer = {
      "  ./glomers compare",
      "  ./glomers compare --nemesis loss",
      "  ./glomers compare 3b 3c",
      "  ./glomers compare 3c 3c-batch --seeds 100",
      "  ./glomers compare my-3b my-3c",
      "  ./glomers compare ./my-node 3c-batch --challenge 3c"
    })
final class CompareCommand implements NodeCommand {
  private static final long SEED = 1;

  private static final String NO_PROCESSES =
      "--seeds needs virtual time, so it does not work with --real or an executable file. To test"
          + " real processes many times, use `test --test-count N`";

  @HelpSection.In(HelpSection.PROGRAM)
  @Option(names = "--real", description = "Run real processes in real time. This takes minutes.")
  private boolean real;

  @Mixin private ProgramListFlags programs;
  @Mixin private ScenarioFlags flags;
  @Mixin private ScenarioFileFlag file;
  @Mixin private SweepFlags sweep;
  @Mixin private StoreFlags store;
  @ParentCommand private Glomers glomers;

  private List<NamedProgram> given; // by the command line
  private Optional<SeedRange> seeds = Optional.empty();

  @Override
  public Integer call() throws Exception {
    store.check(Optional.empty());
    given = programs.named(glomers.directory());
    seeds = sweep.seeds(flags);
    if (seeds.isPresent() && (real || given.stream().anyMatch(Executable.class::isInstance))) {
      throw new UsageException(NO_PROCESSES);
    }
    Map<String, Scenario> scenarios = scenarios();
    ScenarioFlags.warnOfLimit(scenarios.values());
    List<String> args = glomers.nodeArgs();
    if (!args.isEmpty() && given.stream().allMatch(Ours.class::isInstance)) {
      throw new UsageException(
          "arguments after -- are passed to your own programs, but you named none");
    }
    boolean isOneScenario = file.isGiven() || flags.any();
    Optional<Challenge> chosen = flags.value(Settings.CHALLENGE);
    ScenarioArguments arguments = file.arguments(flags);
    boolean choseSeed = !given.isEmpty() && flags.value(Settings.SEED).isPresent();
    boolean isOneRun = choseSeed || (isOneScenario && !flags.isOnly(Settings.CHALLENGE));
    try {
      return new Comparison(
              given, args, real, scenarios, isOneScenario, isOneRun, chosen, seeds, arguments)
          .run(store.output(), glomers.stop());
    } catch (NotSimulatedException e) {
      throw seeds.isPresent() ? e : e.withCommand(glomers.commandWith("--real"));
    }
  }

  /** The scenarios by name. */
  private Map<String, Scenario> scenarios() {
    Map<String, Scenario> scenarios = new LinkedHashMap<>();
    Optional<ScenarioFile> read = file.read();
    if (read.isPresent()) {
      scenarios.put(file.name(), flags.over(read.get().scenario()));
    } else if (flags.any()) {
      scenarios.put(
          flags.value(Settings.CHALLENGE).map(Challenge::id).orElse(Comparison.CUSTOM),
          flags.scenario(Optional.empty(), SEED));
    } else if (seeds.isPresent()) {
      String id = latestChallenge().id();
      scenarios.put(id, flags.scenario(Optional.of(id), SEED));
    } else {
      List<String> ids = new ArrayList<>(PartNames.NAMES);
      ids.add(Challenge.C3D.id());
      given.forEach(it -> it.challenge().filter(Challenge.CRASH.id()::equals).ifPresent(ids::add));
      ids.forEach(id -> scenarios.put(id, flags.scenario(Optional.of(id), SEED)));
    }
    return scenarios;
  }

  /**
   * Returns the latest challenge of the user's own programs, or else of the named ones. If there
   * are none, or a program names no challenge, 3c stands in.
   */
  private Challenge latestChallenge() {
    boolean hasOwn = !given.stream().allMatch(Ours.class::isInstance);
    return given.stream()
        .filter(program -> !(hasOwn && program instanceof Ours))
        .map(program -> program.challenge().flatMap(Challenge::of).orElse(Challenge.DEFAULT))
        .max(Challenge::compareTo)
        .orElse(Challenge.DEFAULT);
  }
}
