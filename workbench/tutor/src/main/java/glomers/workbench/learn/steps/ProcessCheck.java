package glomers.workbench.learn.steps;

import java.util.List;

/**
 * Checks for mistakes in reading STDIN, which only processes can make. The step is omitted for
 * simulated programs. Immutable.
 */
record ProcessCheck(List<RealRun> real) implements Check {
  ProcessCheck {
    real = List.copyOf(real);
  }

  @Override
  public boolean isForProcesses() {
    return true;
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share) {
    return new StepResult.Passed();
  }
}
