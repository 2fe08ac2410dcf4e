package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Executable;
import glomers.workbench.console.NamedProgram.Ours;
import glomers.workbench.console.NamedProgram.Project;
import glomers.workbench.console.NamedProgram.Use;
import glomers.workbench.console.Output;
import glomers.workbench.console.PartNames;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.console.ScenarioArguments;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import glomers.workbench.play.Opponent;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.VerdictText;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.scenario.file.ScenarioFile;
import glomers.workbench.simulate.ExhaustiveRun;
import glomers.workbench.simulate.SeedSweep;
import glomers.workbench.simulate.SingleRun;
import glomers.workbench.simulate.ThreadReport;
import glomers.workbench.text.Lines;
import java.util.List;
import java.util.Optional;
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
      "Tests a Java program in virtual time.",
      "To repeat a run, use the same seed and flags. Our solutions run with their"
          + " challenge's settings, including the faults. Flags override these settings."
    },
    customSynopsis = "glomers simulate PROGRAM [flags] [-- node args]",
    footer = {
      "  ./glomers simulate 3b",
      "  ./glomers simulate 3b --nemesis partition --seed 7 --shrink",
      "  ./glomers simulate 3c --seeds 1000",
      "  ./glomers simulate 3c-origin --exhaustive",
      "  ./glomers simulate my-3a",
      "  ./glomers simulate my-3a --races"
    })
final class SimulateCommand implements NodeCommand {
  private static final String NO_PROGRAM =
      "specify a program to test: a directory with Java source, or one of our solutions, such as "
          + PartNames.ANY;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROGRAM",
      completionCandidates = Completions.OurPrograms.class,
      description =
          "What to test: a directory with Java source, or one of our solutions (listed below)."
              + " Optional if the scenario file names one of our solutions.")
  private Optional<String> word = Optional.empty();

  @Mixin private OwnProgramFlag own;
  @Mixin private ScenarioFlags flags;
  @Mixin private ScenarioFileFlag file;
  @Mixin private SweepFlags sweep;

  @HelpSection.In(HelpSection.SEARCH)
  @Option(
      names = "--shrink",
      description = "If the test fails, look for the smallest scenario that fails the same way.")
  private boolean shrink;

  @Mixin private StoreFlags store;
  @Mixin private BriefFlag brief;
  @Mixin private PictureFlags picture;
  @Mixin private ExhaustiveFlags exhaustive;
  @Mixin private RacesFlag races;

  @HelpSection.In(HelpSection.OUTPUT)
  @Option(names = "--log-stderr", description = "Show the nodes' logs on STDERR.")
  private boolean logStderr;

  @ParentCommand private Glomers glomers;

  @Override
  public Integer call() throws Exception {
    Optional<NamedProgram> named = named();
    Output output = store.output();
    if (races.wanted()) {
      NamedProgram program =
          named.orElseThrow(() ->
              new UsageException(word.map(ProgramWord::unknownInSimulation).orElse(NO_PROGRAM)));
      String name =
          program instanceof Ours ? program.name() : new JavaProject(program.path()).name();
      return ThreadReport.of(program, glomers.nodeArgs()).print(name, output);
    }
    Optional<ScenarioFile> read = file.read();
    store.check(Optional.empty());
    if (output.json()) {
      brief.refuse("--json");
    }
    SystemUnderTest system = system(named, read);
    Supplier<NodeProgram> node = Programs.inProcess(system);
    system.warnings().forEach(warning -> System.err.println(Lines.wrapped("warning: " + warning)));
    if (exhaustive.wanted()) {
      return explore(named, system, output);
    }
    Scenario scenario =
        read.map(given -> flags.over(given.scenario()))
            .or(() -> named.map(flags::scenario))
            .orElseGet(() -> flags.scenario(word));
    ScenarioFlags.warnOfLimit(List.of(scenario));
    ScenarioArguments arguments = file.arguments(flags);
    Optional<SeedRange> seeds = sweep.seeds(flags);
    if (seeds.isPresent()) {
      requireSingleRun("--shrink", shrink);
      requireSingleRun("--svg", picture.request().svg().isPresent());
      requireSingleRun("--svg-value", picture.request().value().isPresent());
      brief.refuse("--seeds");
      requireSingleRun("--log-stderr", logStderr);
      return new SeedSweep(node, system, scenario, seeds.get(), arguments, output)
          .run(glomers.stop());
    }
    SingleRun.Options options =
        new SingleRun.Options(picture.request(), logStderr, brief.isGiven(), shrink);
    return new SingleRun(system, node, output, glomers.stop()).run(scenario, arguments, options);
  }

  private static void requireSingleRun(String flag, boolean isGiven) {
    if (isGiven) {
      throw new UsageException(flag + " needs a single run, so use --seed, not --seeds");
    }
  }

  /** Searches for a win. With {@code --open}, it then serves that game. */
  private int explore(Optional<NamedProgram> named, SystemUnderTest system, Output output)
      throws UserException {
    Optional<String> challenge = named.flatMap(NamedProgram::challenge);
    Exploration exploration =
        UsageException.checking(() -> exhaustive.exploration(system, challenge, flags));
    ExplorationResult explored =
        new ExhaustiveRun(system, exploration, exhaustive.words(flags), output).run();
    if (output.opensPage() && named.isPresent() && explored.counterexample().isPresent()) {
      Opponent own = Opponent.of(named.get(), glomers.nodeArgs(), exploration.rules());
      new ServedGame(Optional.of(own), Optional.empty(), explored.counterexample().get().moves())
          .serve(glomers.stop(), true, output::say);
    }
    return VerdictText.exitStatus(explored.verdict());
  }

  /** The program that the command line names. */
  private Optional<NamedProgram> named() throws UserException {
    Optional<NamedProgram> named =
        own.named(word)
            .or(() -> word.flatMap(it -> new ProgramWord(it, glomers.directory()).find()));
    if (named.isPresent() && named.get() instanceof Executable file) {
      file.refuseJavaSource();
      throw new UsageException(
          "%s is a file, and only a directory with Java source can be simulated. To test an executable file, run: %s"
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
            .orElseThrow(() -> new UsageException(NO_PROGRAM));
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
      throw new UsageException(
          "the scenario's program '"
              + name
              + "' is not one of ours, so you must pass its directory");
    }
    return service;
  }
}
