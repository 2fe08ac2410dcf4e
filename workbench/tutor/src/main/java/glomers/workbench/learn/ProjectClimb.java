package glomers.workbench.learn;

import glomers.workbench.cluster.CopiedLog;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.NodeClassPath;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.file.MalformedScenarioException;
import glomers.workbench.scenario.file.ScenarioFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Help.Ansi;

/**
 * The steps of a learner's project in the project's own tests, for Maven and IDEs. It compiles and
 * tests the same source in the same way as {@code ./glomers learn --once}. Immutable.
 */
public final class ProjectClimb {
  private final JavaProject project;
  private final Ladder ladder;

  ProjectClimb(JavaProject project, List<String> skipped) {
    this.project = project;
    ladder =
        Ladder.to(project.challenge().flatMap(Challenge::of).orElse(Challenge.DEFAULT))
            .skipping(skipped);
  }

  /**
   * The steps to the challenge in a project's {@code pom.xml}.
   *
   * @param member any class of the project, or of its tests
   * @param skipped the names of steps that ask for more than the challenge, such as {@code faults}
   */
  public static ProjectClimb of(Class<?> member, String... skipped) {
    return new ProjectClimb(projectOf(member), List.of(skipped));
  }

  /** The result of a step, as one row of a test. Immutable. */
  public static final class TestedStep {
    private final String name;
    private final Consumer<Consumer<String>> check;

    private TestedStep(String name, Consumer<Consumer<String>> check) {
      this.name = name;
      this.check = check;
    }

    /** Its number, and what it asks for. */
    public String name() {
      return name;
    }

    /**
     * Returns if the step has passed.
     *
     * @param skip gets the reason if it was not run, such as JUnit's {@code Assumptions::abort}
     * @throws AssertionError if it has failed
     */
    public void check(Consumer<String> skip) {
      check.accept(skip);
    }
  }

  /** Runs the steps until one fails, and returns a result for each step. */
  public List<TestedStep> steps() throws IOException, InterruptedException, ProgramException {
    Source source = new ProjectSource(project, ProgramCompiler.ofThisJdk(), List.of(), List.of());
    Attempt attempt = source.attempt();
    if (attempt instanceof Attempt.Broken broken) {
      throw new AssertionError(withCommand(broken.lines(), broken.needsProcesses()));
    }
    List<StepReport> reports;
    FileChannel lock = DirectoryLock.acquire(directory());
    try (lock) {
      reports =
          new Climb(ladder, files()).run(((Attempt.Ready) attempt).subject(), Climb.Listener.NONE);
    }
    if (reports.stream().noneMatch(StepReport::stops)) {
      reports.stream()
          .flatMap(report -> report.remarkTexts().stream())
          .forEach(remark -> System.out.println("remark: " + remark));
    }
    List<TestedStep> steps = new ArrayList<>();
    for (Step step : ladder.steps()) {
      int index = steps.size();
      Consumer<Consumer<String>> check = skip -> {};
      if (index >= reports.size()) {
        check = skip -> skip.accept("step " + reports.size() + " must pass first");
      } else if (reports.get(index).isSkipped()) {
        check = skip -> skip.accept("you chose to skip the step \"" + step.id() + "\"");
      } else if (reports.get(index).stops()) {
        String text = failure(reports, source);
        check =
            skip -> {
              throw new AssertionError(text);
            };
      }
      steps.add(new TestedStep((index + 1) + ". " + step.sentence(), check));
    }
    return steps;
  }

  /**
   * Runs the smallest failure of the last attempt, by {@link #steps} or by {@code learn}, exactly
   * once. So a breakpoint stops only in that run. Virtual time stands still meanwhile. What the
   * nodes log is printed.
   *
   * @param skip gets the reason if there is no such failure
   * @throws AssertionError if the program still fails in that run
   */
  public void replayLastFailure(Consumer<String> skip)
      throws IOException, ProgramException, MalformedScenarioException {
    Optional<Step> failed =
        Ladder.all().stream().filter(step -> Files.exists(files().replay(step))).findFirst();
    if (failed.isEmpty()) {
      String reason = "there is no run to replay";
      // Maven counts a skipped test, but does not print why it was skipped.
      System.out.println(
          "Skipped the replay: "
              + reason
              + ". You can replay a simulated run after it fails in `glomers learn` or in these tests.");
      skip.accept(reason);
      return;
    }
    ScenarioFile file = ScenarioFile.read(files().replay(failed.get()));
    CopiedLog log = new CopiedLog(NodeLog.NONE);
    Outcome outcome =
        Simulation.run(
            file.scenario(),
            ProjectSimulation.load(project),
            file.args(),
            call -> {},
            Journal.NONE,
            log,
            EventLoop.virtual());
    log.print(System.out);
    Optional<Finding> against = ladder.judge(failed.get()).against(outcome);
    if (against.isPresent()) {
      throw new AssertionError(
          "the step \"%s\" still fails in the replayed run: %s"
              .formatted(failed.get().sentence(), against.get().message()));
    }
  }

  private CounterexampleFiles files() {
    return new CounterexampleFiles(directory());
  }

  private Path directory() {
    return project.directory().resolve("target").resolve("learn");
  }

  private String failure(List<StepReport> reports, Source source) {
    StepReport last = reports.getLast();
    Step step = last.step();
    List<String> lines = new ArrayList<>();
    lines.add(
        "step %s of %s for challenge %s fails: \"%s\""
            .formatted(
                reports.size(), ladder.steps().size(), ladder.challenge().id(), step.sentence()));
    LadderText text = new LadderText(ladder, Ansi.OFF, 2);
    lines.addAll(text.explanation(last));
    lines.addAll(text.debug(last, source));
    last.stepToSkip()
        .map(id ->
            "To skip %s, pass \"%s\" to ProjectClimb.of.".formatted(last.skipDescription(), id))
        .ifPresent(lines::add);
    return withCommand(lines, false);
  }

  private String withCommand(List<String> lines, boolean needsProcesses) {
    List<String> words = new ArrayList<>(List.of("learn", project.directory().toString()));
    if (needsProcesses) {
      words.add("--real");
    }
    return String.join("\n", lines)
        + (System.getProperty("glomers.name") == null
            ? "\nTo continue, run this in the workbench's directory: "
            : "\nTo continue, run: ")
        + RepeatCommand.of(words, List.of())
        + "\n";
  }

  /** The project that a class was compiled in: the nearest with a pom.xml. */
  static JavaProject projectOf(Class<?> program) {
    Path classes = NodeClassPath.locationOf(program);
    return Stream.iterate(classes, path -> path != null, Path::getParent)
        .filter(path -> Files.isRegularFile(path.resolve("pom.xml")))
        .findFirst()
        .map(JavaProject::new)
        .orElseThrow(
            () -> new IllegalStateException("no directory above " + classes + " has a pom.xml"));
  }
}
