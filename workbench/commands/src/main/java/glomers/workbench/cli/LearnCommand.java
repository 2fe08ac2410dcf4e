package glomers.workbench.cli;

import glomers.workbench.console.NamedProgram;
import glomers.workbench.console.NamedProgram.Executable;
import glomers.workbench.console.ProgramWord;
import glomers.workbench.console.Programs;
import glomers.workbench.console.StopSignal;
import glomers.workbench.console.StoreDirectory;
import glomers.workbench.console.Terminal;
import glomers.workbench.console.UsageException;
import glomers.workbench.console.UserException;
import glomers.workbench.console.WebBrowser;
import glomers.workbench.learn.LadderText;
import glomers.workbench.learn.Status;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.watch.Afterwards;
import glomers.workbench.learn.watch.Keys;
import glomers.workbench.learn.watch.LadderJson;
import glomers.workbench.learn.watch.Loop;
import glomers.workbench.learn.watch.OneClimb;
import glomers.workbench.learn.watch.PrintedClimb;
import glomers.workbench.learn.watch.Solution;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.project.NewProject;
import glomers.workbench.report.Results;
import glomers.workbench.scenario.Challenge;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/**
 * {@code glomers learn}: lets a program climb the steps to a challenge, again at each save. The
 * class is long because it declares every flag with its help.
 */
@Command(
    name = "learn",
    description = {
      "Tests your program step by step, each time you save.",
      "It explains the first step that fails. Press h for a hint, p for the path of the results"
          + " page, d for a diff with our solution, s to skip an optional step, r to rerun, or q to"
          + " quit. When all steps pass, press n for the next challenge.",
      "The exit status is 0 if all steps pass, 1 if one fails, 2 if the workbench can't tell, and"
          + " 254 if the arguments are wrong."
    },
    customSynopsis = "glomers learn PROGRAM [flags] [-- node args]",
    footer = {
      "  ./glomers learn ../my-3a",
      "  ./glomers learn ../my-3a --once",
      "  ./glomers learn ../my-3c --real",
      "  ./glomers learn ./my-node --challenge 3b",
      "  ./glomers learn ./node --build make --challenge 3a",
      "  ./glomers learn --steps"
    })
final class LearnCommand implements NodeCommand {
  @ParentCommand private Glomers glomers;

  @Parameters(
      arity = "0..1",
      paramLabel = "PROGRAM",
      completionCandidates = Completions.OurPrograms.class,
      description =
          "What to test: " + ProgramWord.KINDS + " (listed below). To create a project, use `new`.")
  private Optional<String> program = Optional.empty();

  @HelpSection.In(HelpSection.PROGRAM)
  @Option(
      names = "--bin",
      paramLabel = "FILE",
      description =
          "Test this executable file, written in any language. This takes about a minute.")
  private Optional<Path> bin = Optional.empty();

  @HelpSection.In(HelpSection.PROGRAM)
  @Option(
      names = "--build",
      paramLabel = "COMMAND",
      description = "Build the executable file with this shell command after each save.")
  private Optional<String> build = Optional.empty();

  @HelpSection.In(HelpSection.PROGRAM)
  @Option(
      names = "--real",
      description =
          "Run your Java program as real processes, even if it can't be simulated. This takes"
              + " about a minute.")
  private boolean real;

  @HelpSection.In(HelpSection.STEPS)
  @Option(
      names = "--challenge",
      paramLabel = "ID",
      completionCandidates = Completions.Challenges.class,
      description =
          "The challenge to work on (default: the program's own challenge, or"
              + " ${bundle:default-challenge}).")
  private Optional<String> challenge = Optional.empty();

  @HelpSection.In(HelpSection.STEPS)
  @Option(
      names = "--skip",
      paramLabel = "STEP",
      completionCandidates = Completions.OptionalSteps.class,
      description = "Skip an optional step (${COMPLETION-CANDIDATES}). Can be repeated.")
  private List<String> skip = new ArrayList<>();

  @HelpSection.In(HelpSection.OUTPUT)
  @Option(names = "--once", description = "Run the steps once and exit. Use this in scripts.")
  private boolean once;

  @HelpSection.In(HelpSection.OUTPUT)
  @Option(
      names = "--repeat",
      paramLabel = "N",
      description = "With --once: run the steps N times (default: 1), and print the median time.")
  private int repeat = 1;

  @HelpSection.In(HelpSection.OUTPUT)
  @Option(names = "--json", description = "With --once: print only JSON on STDOUT.")
  private boolean json;

  @HelpSection.In(HelpSection.OUTPUT)
  @Option(names = "--open", description = "Open a page that shows the latest results.")
  private boolean open;

  @HelpSection.In(HelpSection.STEPS)
  @Option(
      names = "--steps",
      description =
          "List the steps and exit. With PROGRAM or --challenge, list only that challenge's steps.")
  private boolean steps;

  private Optional<PrintedClimb> latest = Optional.empty();
  private StoreDirectory store; // once it is known
  private Optional<String> leftBehind = Optional.empty(); // what the key n did not copy

  @Override
  public Integer call() throws Exception {
    if (steps) {
      Optional<Challenge> one = challenge.or(() -> program).map(named -> top());
      LadderText.allSteps(one).forEach(System.out::println);
      return 0;
    }
    check();
    StopSignal.Running running = glomers.stop().running(Thread.currentThread()::interrupt);
    try {
      if (once) {
        return once();
      }
      BlockingQueue<Character> pressed = new LinkedBlockingQueue<>();
      PrintedClimb climb = climb(); // a wrong argument is named before STDIN is read
      Loop loop = new Loop(climb, pressed);
      try (Keys keys = Keys.open(System.in, pressed::add)) {
        Loop.End end = loop.run(keys.immediate());
        while (end == Loop.End.NEXT || end == Loop.End.SKIP) {
          leftBehind = Optional.empty();
          if (end == Loop.End.NEXT) {
            goOn();
          } else {
            open = false; // its page is open already
            loop.optional().ifPresent(skip::add);
          }
          PrintedClimb next = climb();
          climb.handOver(next);
          climb = next;
          loop = new Loop(climb, pressed);
          leftBehind.ifPresent(loop::tell);
          end = loop.run(keys.immediate());
        }
        return end == Loop.End.PASSED ? 0 : 1;
      }
    } catch (InterruptedException e) {
      return 0; // Ctrl-C: the exit status is the signal's
    } catch (IllegalStateException e) {
      if (!glomers.stop().isRequested()) {
        throw e;
      }
      return 0; // Ctrl-C has abandoned a simulation
    } catch (IOException e) {
      throw new UserException(e);
    } finally {
      latest.ifPresent(PrintedClimb::endPage);
      running.over();
    }
  }

  private int once() throws UserException, IOException, InterruptedException {
    PrintStream out = System.out; // a simulation puts another in its place
    try {
      return OneClimb.repeat(climb(), repeat, Optional.of(out).filter(to -> json));
    } catch (UserException | IOException | OutOfMemoryError e) {
      if (json) { // a script gets its object all the same
        Status status = e instanceof OutOfMemoryError ? Status.OUT_OF_MEMORY : Status.REFUSED;
        Path path = program.map(glomers.directory()::resolve).or(() -> bin).orElseThrow();
        String name = String.valueOf(path.getFileName());
        System.out.println(
            Results.json(LadderJson.of(name, ladder(), status, String.valueOf(e.getMessage()))));
      }
      throw e;
    }
  }

  private void check() {
    if (program.isPresent() == bin.isPresent()) {
      throw new UsageException(
          bin.isEmpty()
              ? ProgramWord.NONE
              : "specify the program either as an argument or with --bin FILE, not both");
    }
    if (build.isPresent() && !isExecutable()) {
      throw new UsageException(
          "--build only works with an executable file. Java source is compiled automatically");
    }
    if (repeat < 1) {
      throw new UsageException("--repeat must be 1 or more, but is " + repeat);
    }
    if (!once && (json || repeat > 1)) {
      throw new UsageException((json ? "--json" : "--repeat") + " needs --once");
    }
  }

  private PrintedClimb climb() throws UserException, IOException {
    Ladder ladder = ladder();
    boolean hasOwnSource =
        climbing().named() instanceof NamedProgram.Ours ours
            ? ours.program().isExercise()
            : !isExecutable();
    PrintedClimb climb =
        new PrintedClimb(
            climbing().source(challenge, build, keptFlags()),
            ladder,
            climbing().directory(),
            new LadderText(ladder, Terminal.ansi()),
            afterwards().next(),
            Programs.solution(top()).filter(any -> hasOwnSource).map(Solution::new),
            json ? new PrintStream(OutputStream.nullOutputStream()) : System.out);
    if (open) {
      WebBrowser.open(climb.beginPage());
    }
    latest = Optional.of(climb);
    return climb;
  }

  private Ladder ladder() {
    Ladder whole = real || isExecutable() ? Ladder.ofProcesses(top()) : Ladder.to(top());
    return UsageException.checking(() -> whole.skipping(skip));
  }

  /** What the learner can do when all steps pass. */
  Afterwards afterwards() throws UserException {
    List<String> words = new ArrayList<>(climbing().words(build));
    words.addAll(keptFlags());
    return new Afterwards(top(), words, climbing().project(), glomers.nodeArgs());
  }

  /** The flags that suggested commands keep. An executable runs as processes anyway. */
  private List<String> keptFlags() {
    return Stream.concat(
            real && !isExecutable() ? Stream.of("--real") : Stream.empty(),
            skip.stream().flatMap(step -> Stream.of("--skip", step)))
        .toList();
  }

  /** Goes on with the next challenge, in a project of its own if it has one. */
  private void goOn() throws UserException {
    Optional<Path> begun = afterwards().begunProject();
    Optional<Path> project = begun.isPresent() ? begun : makeProject();
    if (project.isPresent()) {
      program = project.map(RepeatCommand::word);
      challenge = Optional.empty();
    } else {
      open = false; // its page is open already
      challenge = Optional.of(top().next().get(0).id());
    }
  }

  private Optional<Path> makeProject() throws UserException {
    Optional<Path> directory = afterwards().newProject();
    if (directory.isPresent()) {
      try {
        JavaProject original = JavaProject.of(afterwards().original());
        new NewProject(top().next().get(0).id(), directory.get(), Programs.HOME).makeFrom(original);
        leftBehind = NewProject.leftBehind(original);
      } catch (ProgramException e) {
        throw new UserException(e.getMessage());
      }
    }
    return directory;
  }

  private Optional<NamedProgram> named() {
    return program
        .flatMap(word -> new ProgramWord(word, glomers.directory()).findToEdit(build.isPresent()))
        .or(() -> bin.map(file -> Executable.ofFlag(file, Optional.empty())));
  }

  private boolean isExecutable() {
    return named().filter(Executable.class::isInstance).isPresent();
  }

  private ClimbingProgram climbing() throws UserException {
    NamedProgram named =
        named()
            .orElseThrow(
                () -> UserException.badArgument(ProgramWord.unknown(program.orElseThrow())));
    store = store == null ? new StoreDirectory(glomers.directory().resolve("store"), false) : store;
    return new ClimbingProgram(named, glomers.nodeArgs(), glomers.directory(), real, store);
  }

  private Challenge top() {
    Optional<String> ofProgram = named().flatMap(NamedProgram::challenge);
    return ScenarioFlags.challenge(challenge.or(() -> ofProgram).orElse(Challenge.DEFAULT.id()));
  }
}
