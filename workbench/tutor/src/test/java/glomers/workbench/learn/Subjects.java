package glomers.workbench.learn;

import glomers.common.node.NodeProgram;
import glomers.workbench.correct.Scripts;
import glomers.workbench.gallery.MistakenNode;
import glomers.workbench.journal.Journal;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.lines.LineCluster;
import glomers.workbench.lines.LineProgram;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.JavaProject;
import glomers.workbench.program.ProgramCompiler;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.TestRuns;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Programs of the tests, as if they came from a learner's project. */
public final class Subjects {
  private static final SystemUnderTest PROCESS =
      SystemUnderTest.executable("node", Path.of("node"), List.of());

  private Subjects() {}

  public static Subject simulated(String name, Supplier<NodeProgram> program, String... args) {
    JavaProject project = new JavaProject(Path.of(name));
    return new ProgramSubject(
        SystemUnderTest.simulated(project, program, List.of(args)),
        Path.of(name),
        Timeouts.MAELSTROM,
        List.of());
  }

  public static Subject mistaken(String mistake) {
    return simulated("mine", () -> new MistakenNode(mistake));
  }

  /** Compiles the class {@code Mine} as {@code learn} does, with the checks of threads. */
  static Subject compiled(Path directory, String text) throws Exception {
    Files.writeString(directory.resolve("Mine.java"), text);
    return compiled(directory);
  }

  static Subject compiled(Path directory) throws Exception {
    JavaProject project = JavaProject.of(directory);
    Source source = new ProjectSource(project, ProgramCompiler.ofThisJdk(), List.of(), List.of());
    return ((Attempt.Ready) source.attempt()).subject();
  }

  /** Returns a program that runs as processes. */
  public static Subject process(List<String> command, Timeouts timeouts, Path logs) {
    List<String> args = command.subList(1, command.size());
    SystemUnderTest program = SystemUnderTest.executable("node", Path.of(command.get(0)), args);
    return new ProgramSubject(program, logs, timeouts, List.of());
  }

  public static Subject executable(Path file, Path logs) {
    return process(List.of(file.toString()), Timeouts.MAELSTROM, logs);
  }

  /** Returns a script in {@code resources/mistakes}. Skips the test if there is no Python. */
  public static Subject python(String script, String mistake, Timeouts timeouts, Path logs) {
    Scripts.assumePython();
    List<String> command = Scripts.python("mistakes", script);
    command.add(mistake);
    return process(command, timeouts, logs);
  }

  /** Returns a line program, which climbs the ladder as a process does, but in virtual time. */
  static Subject lines(Supplier<LineProgram> program) {
    return asProcess((scenario, journal, loop) ->
        TestRuns.of(scenario, loop, new LineCluster(loop, scenario.nodeIds(), program), journal)
            .run());
  }

  /** Returns a subject that seems to be an executable. */
  static Subject asProcess(Runner runner) {
    return new Fake(PROCESS, runner);
  }

  /** Makes the runs of a {@link Fake}. */
  public interface Runner {
    Outcome run(Scenario scenario, Journal journal, EventLoop loop) throws InterruptedException;
  }

  /** A subject whose runs, even those for processes, are made by the test in virtual time. */
  public record Fake(SystemUnderTest program, Runner runner) implements Subject {
    @Override
    public EventLoop loop() {
      return EventLoop.virtual();
    }

    @Override
    public Outcome run(Scenario scenario, Journal journal, EventLoop loop)
        throws InterruptedException {
      return runner.run(scenario, journal, loop);
    }
  }
}
