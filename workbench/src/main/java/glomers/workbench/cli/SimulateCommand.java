package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.cli.NamedProgram.Executable;
import glomers.workbench.cli.NamedProgram.Ours;
import glomers.workbench.cli.NamedProgram.Project;
import glomers.workbench.cli.NamedProgram.Use;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.FailureNarrative;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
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
    customSynopsis = "glomers simulate PROGRAM [flags] [-- node args]",
    footerHeading = "%nExamples:%n",
    footer = {
      "  ./glomers simulate 3b",
      "  ./glomers simulate 3b --nemesis partition --seed 7 --shrink",
      "  ./glomers simulate 3c --seeds 1000",
      "  ./glomers simulate 3c-origin --exhaustive",
      "  ./glomers simulate my-3a",
      "  ./glomers simulate my-3a --races"
    },
    sortOptions = false,
    mixinStandardHelpOptions = true)
final class SimulateCommand implements Callable<Integer> {
  private static final String NO_PROGRAM =
      "say which program to test: a directory with Java source, or one of ours, such as "
          + PartNames.ANY;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROGRAM",
      completionCandidates = Completions.OurPrograms.class,
      description =
          "What to test: a directory with Java source, or one of ours, listed below. A scenario file"
              + " can also name one of ours.")
  private Optional<String> word = Optional.empty();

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
    Optional<NamedProgram> named = named();
    if (races.wanted(flags)) {
      return findRaces(
          named.orElseThrow(() -> flags.bad(word.map(ProgramWord::unknown).orElse(NO_PROGRAM))));
    }
    Optional<ScenarioFile> read = file.read(flags);
    store.check(flags, Optional.empty());
    if (store.json()) {
      brief.refuse(flags, "--json");
    }
    SystemUnderTest system = system(named, read);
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
        read.map(given -> flags.over(given.scenario()))
            .or(() -> named.map(flags::scenario))
            .orElseGet(() -> flags.scenario(word));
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
      if (!store.json() && !shrink.isGiven()) {
        FailureNarrative.ofWritten(ran.recording().outcome())
            .forEach(line -> store.say(line.wrapped()));
      }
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

  private int findRaces(NamedProgram named) throws UserException {
    refuseLog("--races");
    String name = named instanceof Ours ? named.name() : new JavaProject(named.path()).name();
    return RacesFlag.print(name, OwnProgram.races(named, glomers.nodeArgs()), store);
  }

  /** The program that the command line names. */
  private Optional<NamedProgram> named() throws UserException {
    Optional<NamedProgram> named =
        own.named(word, flags).or(() -> word.flatMap(it -> new ProgramWord(it, glomers).find()));
    if (named.isPresent() && named.get() instanceof Executable file) {
      file.refuseJavaSource();
      throw flags.bad(
          "%s is a file, and only a directory with Java source can be simulated. An executable file needs real processes: %s"
              .formatted(file.name(), file.testCommand()));
    }
    return named;
  }

  /** The program under test: from the command line, or else from the scenario file. */
  private SystemUnderTest system(Optional<NamedProgram> named, Optional<ScenarioFile> read)
      throws UserException {
    if (named.isPresent() && named.get() instanceof Project project) {
      return project.load(glomers.nodeArgs(), Use.SIMULATION);
    }
    Optional<String> inFile = read.flatMap(ScenarioFile::program);
    String name =
        named
            .map(NamedProgram::name)
            .or(() -> word)
            .or(() -> inFile)
            .orElseThrow(() -> flags.bad(NO_PROGRAM));
    List<String> args =
        read.map(it -> it.argsFor(name, glomers.nodeArgs())).orElse(glomers.nodeArgs());
    Optional<OurProgram> ours = OurProgram.named(name);
    if (ours.isPresent()) {
      SystemUnderTest system = new Ours(ours.get()).load(args, Use.SIMULATION);
      return named.isPresent() ? system : system.byDirectory();
    }
    // Any other name may be that of a service on the class path.
    SystemUnderTest service = Programs.checkedPart(name, args, Use.SIMULATION);
    if (word.isEmpty() && service.inProcess().isEmpty()) {
      throw flags.bad("the scenario's program '" + name + "' is not one of ours, so " + NO_PROGRAM);
    }
    return service;
  }
}
