package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import java.util.List;
import java.util.Optional;

/** Remarks on a habit that the messages of one run show. Immutable. */
record HabitCheck(RealRun watched) implements Check {
  /** Looks for a habit in the messages of a run. */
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
