package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * {@code glomers simulate}: tests one program in virtual time; the seed decides every random
 * choice.
 */
@Command(
    name = "simulate",
    description = {
      "Tests one of our solutions, or your own Java program, in virtual time: the same seed and"
          + " flags always give the same outcome.",
      "Our solution runs with its challenge's settings, including the faults: the network of 3c"
          + " splits now and then. Flags change the settings."
    },
    customSynopsis = "glomers simulate [${bundle:parts}] [--program DIR] [flags] [-- node args]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers simulate 3b",
      "  ./glomers simulate 3b --nemesis partition --seed 7 --shrink",
      "  ./glomers simulate 3c --seeds 1000",
      "  ./glomers simulate 3c --exhaustive -- --relay origin",
      "  ./glomers simulate 3a --program ./my-3a",
      "  ./glomers simulate --program ./my-3a --races"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class SimulateCommand implements Callable<Integer> {
  @Parameters(
      arity = "0..1",
      paramLabel = "PART",
      completionCandidates = Completions.Parts.class,
      description = ProgramFlags.ABOUT_PART + " A scenario file can also name it.")
  private Optional<String> part = Optional.empty();

  @Mixin private OwnProgramFlag own;
  @Mixin private ScenarioFileFlag file;
  @Mixin private ShrinkFlag shrink;
  @Mixin private PictureFlags picture;
  @Mixin private ScenarioFlags flags;
  @Mixin private SweepFlags sweep;
  @Mixin private StoreFlags store;
  @Mixin private BriefFlag brief;
  @Mixin private ExhaustiveFlags exhaustive;
  @Mixin private RacesFlag races;

  @Option(names = "--log-stderr", description = "Copy what the nodes log to STDERR.")
  private boolean logStderr;

  @ParentCommand private Glomers glomers;

  @Override
  public Integer call() throws Exception {
    if (races.wanted(own, flags)) {
      flags.checkChallenge(part);
      refuseLog("--races");
      Path directory = own.directory();
      OwnProgram.ThreadReport found = OwnProgram.races(directory, glomers.nodeArgs());
      return RacesFlag.print(new JavaProject(directory).name(), found, store);
    }
    own.refuseAsPart(part, glomers, flags);
    Optional<ScenarioFile> read = file.read(flags);
    store.check(flags, Optional.empty());
    if (store.json()) {
      brief.refuse(flags, "--json");
    }
    SystemUnderTest system = system(read);
    Supplier<NodeProgram> node = Programs.inProcess(system, flags);
    system.warnings().forEach(warning -> System.err.println(Lines.wrapped("warning: " + warning)));
    if (exhaustive.wanted(flags)) {
      picture.refuse(flags, "--exhaustive");
      brief.refuse(flags, "--exhaustive");
      refuseLog("--exhaustive");
      try {
        return exhaustive.run(system, node, flags, store);
      } catch (IOException e) {
        throw new UserException(e);
      }
    }
    Scenario scenario =
        read.map(given -> flags.over(given.scenario())).orElseGet(() -> flags.scenario(part));
    if (read.isEmpty()) {
      own.warnIfNoFaults(scenario, flags);
    }
    Optional<SeedRange> seeds = sweep.seeds(flags);
    if (seeds.isPresent()) {
      shrink.refuse(flags, "--seeds");
      picture.refuse(flags, "--seeds");
      brief.refuse(flags, "--seeds");
      refuseLog("--seeds");
      return new SeedSweep(
              node,
              system,
              scenario,
              seeds.get(),
              seeded ->
                  read.isPresent()
                      ? file.command("simulate", system, flags, seeded.seed())
                      : RepeatCommand.of("simulate", system, seeded),
              store)
          .run(glomers.stop());
    }
    String command =
        read.isPresent()
            ? file.command("simulate", system, flags)
            : RepeatCommand.of("simulate", system, scenario);
    try {
      Store directory = StoredRun.directory(system, store);
      store.say(Lines.wrapped(StoredRun.title(system, scenario)));
      StoredRun ran =
          StoredRun.simulate(
              system,
              node,
              scenario,
              command,
              directory,
              store,
              picture,
              logStderr,
              glomers.stop());
      brief.show(ran, "", store);
      shrink.apply(
          ran,
          system,
          (smaller, journal, loop) ->
              Simulation.run(smaller, node, system.args(), call -> {}, journal, NodeLog.NONE, loop),
          store);
      store.open(ran.page());
      return VerdictText.exitStatus(ran.recording().outcome().verdict());
    } catch (IOException | UncheckedIOException e) {
      throw new UserException(e);
    }
  }

  private void refuseLog(String other) {
    if (logStderr) {
      throw flags.bad("--log-stderr is for one run, but " + other + " makes many");
    }
  }

  /** The program under test: from the command line, or else from the scenario file. */
  private SystemUnderTest system(Optional<ScenarioFile> read) throws UserException {
    if (own.isGiven()) {
      flags.checkChallenge(part);
      return own.read(glomers.nodeArgs(), true).orElseThrow();
    }
    Optional<String> named = read.flatMap(ScenarioFile::program);
    String name =
        part.or(() -> named)
            .orElseThrow(
                () ->
                    flags.bad(
                        "say which program to test: %s, here or in --scenario FILE, or yours with --program DIR"
                            .formatted(PartNames.ANY)));
    boolean filesOwn = glomers.nodeArgs().isEmpty() && named.equals(Optional.of(name));
    SystemUnderTest system =
        Programs.part(name, filesOwn ? read.orElseThrow().args() : glomers.nodeArgs());
    Programs.checkArgs(system);
    return system;
  }
}
