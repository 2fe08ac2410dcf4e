package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import java.util.List;
import java.util.Optional;

/**
 * Checks one run for a <em>habit</em>: a wasteful messaging pattern, which produces a remark but
 * does not fail the step. Immutable.
 */
record HabitCheck(RealRun watched) implements Check {
  /** Detects a wasteful pattern in a run's messages. */
  interface Detector extends Journal {
    default Optional<Finding> finding() {
      return Optional.empty();
    }
  }

  @Override
  public List<RealRun> real() {
    return List.of(watched);
  }

  @Override
  public StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files)
      throws InterruptedException {
    Detector detector = watched.detector();
    subject.run(watched.scenario(), detector);
    return new StepResult.Passed(detector.finding().stream().toList(), Optional.empty());
  }
}
