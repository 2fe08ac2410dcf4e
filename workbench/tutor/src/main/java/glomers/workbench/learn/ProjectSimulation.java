package glomers.workbench.learn;

import glomers.common.node.NodeProgram;
import glomers.common.testing.TestNode;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.cluster.SimulatedTestNode;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.SmallestFailure;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.shrink.Budget;
import glomers.workbench.shrink.Shrinker;
import glomers.workbench.text.Lines;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Runs simulations from the tests of a learner's project. Unlike {@link Simulation}, this class
 * compiles the project's source as {@code ./glomers simulate --program} does, and explains
 * failures.
 */
public final class ProjectSimulation {
  private final LoadedProgram nodes;
  private final SystemUnderTest system;

  private ProjectSimulation(JavaProject project) throws ProgramException {
    nodes = load(project);
    system = SystemUnderTest.simulated(project, nodes, List.of());
  }

  /**
   * Simulates a program once, and asserts that the verdict is valid.
   *
   * @param program the program's class, which is used to locate its project
   * @return the outcome of the valid run
   * @throws AssertionError if the verdict is not valid; the message explains why, and describes the
   *     smallest failing run that was found
   */
  public static Outcome requireValid(Class<? extends NodeProgram> program, Scenario scenario)
      throws IOException, ProgramException {
    return requireValid(ProjectClimb.projectOf(program), scenario);
  }

  static Outcome requireValid(JavaProject project, Scenario scenario)
      throws IOException, ProgramException {
    ProjectSimulation simulation = new ProjectSimulation(project);
    Path messages = Files.createTempFile("glomers-messages", ".jsonl");
    try {
      Recording run =
          Recording.of(messages, journal -> simulation.run(scenario, journal, EventLoop.virtual()));
      if (run.outcome().verdict() != Verdict.VALID) {
        throw new AssertionError(String.join("\n", simulation.explain(run)) + "\n");
      }
      return run.outcome();
    } finally {
      Files.deleteIfExists(messages);
    }
  }

  /**
   * Starts one node of a program for a unit test, and sends it {@code init}. Unlike with {@link
   * TestNode#start}, the program's threads run in virtual time: each call returns once they all
   * wait, and {@link TestNode#advance} lets them sleep.
   *
   * @param program the program's class, which is used to locate its project
   * @throws AssertionError if the program does not compile, or can't be simulated
   */
  public static TestNode testNode(
      Class<? extends NodeProgram> program, String nodeId, List<String> nodeIds, String... args) {
    try {
      LoadedProgram nodes = load(ProjectClimb.projectOf(program));
      if (!nodes.topLevelClass().equals(program.getNestHost().getName())) {
        throw new ProgramException(
            "the project's program is " + nodes.className() + ", not " + program.getName());
      }
      return SimulatedTestNode.start(
          nodes, program.getClassLoader(), nodeId, nodeIds, List.of(args));
    } catch (ProgramException e) {
      throw new AssertionError(e.getMessage());
    }
  }

  /** Compiles and loads a project's program for one run. None of its code runs yet. */
  static LoadedProgram load(JavaProject project) throws ProgramException {
    String word = RepeatCommand.word(project.directory());
    Optional<String> real = Optional.of(RepeatCommand.ofRealClimb(word, List.of(), List.of()));
    return ProgramCompiler.ofThisJdk().load(project, project.name(), real);
  }

  private List<String> explain(Recording run) throws IOException {
    run.findLateValues(system);
    Outcome outcome = run.outcome();
    List<String> lines = new ArrayList<>();
    lines.add("the run with seed " + outcome.scenario().seed() + " is not valid:");
    lines.add(VerdictText.block(outcome, run.explanations()));
    lines.addAll(system.warnings());
    SmallestFailure.of(
            system, outcome, Budget.ample(this::run), Shrinker.Progress.NONE, run.journal())
        .ifPresent(small -> {
          small.narrative().forEach(line -> lines.add(line.whole()));
          small.trace().ifPresent(trace -> lines.addAll(trace.lines(Lines.width())));
        });
    return lines;
  }

  private Outcome run(Scenario scenario, Journal journal, EventLoop loop) {
    return Simulation.run(scenario, nodes, List.of(), call -> {}, journal, NodeLog.NONE, loop);
  }
}
