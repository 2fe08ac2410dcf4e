package glomers.workbench.learn.steps;

import glomers.common.node.NodeProgram;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.OurProgram;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The program that climbs the ladder, and how to run it. Thread-safe. */
public interface Subject {
  SystemUnderTest program();

  /** The label of the program's row in a table of costs. */
  default String label() {
    return isExercise() ? program().name() : "yours";
  }

  /** Whether the program is our solution to an exercise. */
  default boolean isExercise() {
    return program().isPart()
        && OurProgram.named(program().name()).filter(OurProgram::isExercise).isPresent();
  }

  /** A loop for {@link #run}, with a virtual or a real clock. */
  EventLoop loop();

  /**
   * Runs the program in a scenario.
   *
   * @param journal receives each message when it is delivered or lost
   * @param loop a new loop of {@link #loop}; to stop it ends the run
   */
  Outcome run(Scenario scenario, Journal journal, EventLoop loop) throws InterruptedException;

  /**
   * Runs the program's processes.
   *
   * @param logs an existing directory for what the nodes log
   */
  default Outcome run(RealRun run, Journal journal, EventLoop loop, Path logs)
      throws InterruptedException {
    return run(run.scenario(), journal, loop);
  }

  /**
   * Makes instances of the program in this process, in which one scenario has one outcome; empty if
   * its nodes are processes.
   */
  default Optional<Supplier<NodeProgram>> inProcess() {
    return program().inProcess();
  }

  /** What threads can break in it; empty if there is no source. */
  default Optional<ThreadFindings> threads() {
    return Optional.empty();
  }

  /** The command that repeats a run. */
  default String command(Scenario scenario) {
    return RepeatCommand.of(verb(), program(), scenario);
  }

  /** The command that runs the scenario of a file. */
  default String command(Path scenarioFile) {
    return RepeatCommand.of(verb(), program(), scenarioFile);
  }

  /** The command that lets the program climb again. */
  default String climbCommand() {
    return RepeatCommand.ofClimb(program(), List.of());
  }

  private String verb() {
    return inProcess().isPresent() ? "simulate" : "test";
  }
}
