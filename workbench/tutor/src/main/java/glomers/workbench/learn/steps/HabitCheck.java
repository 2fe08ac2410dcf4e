package glomers.workbench.learn.steps;

import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.NodeObserver;
import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Checks one run for a <em>habit</em>: a wasteful messaging pattern, which produces a remark but
 * does not fail the step. Immutable.
 */
record HabitCheck(RealRun watched) implements Check {
  /** Detects a wasteful pattern in a run's messages. Only a simulation also shows it the nodes. */
  interface Detector extends Journal, NodeObserver {

    default Optional<Finding> finding() {
      return Optional.empty();
    }

    /** Returns the outcome of the watched run, with the findings that depend on how it ended. */
    default Outcome addTo(Outcome run) {
      return run;
    }
  }

  @Override
  public List<RealRun> real() {
    return List.of(watched);
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share) {
    Detector detector = watched.detector();
    Supplier<NodeProgram> nodes = subject.inProcess().orElseThrow();
    List<String> args = subject.program().args();
    Simulation.observe(watched.scenario(), nodes, args, detector, detector, subject.loop());
    return new StepResult.Passed(detector.finding().stream().toList(), Optional.empty());
  }
}
