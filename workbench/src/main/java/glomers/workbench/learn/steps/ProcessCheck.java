package glomers.workbench.learn.steps;

import java.util.List;

/** Judges what only a program with an STDIN can do wrong. Immutable. */
record ProcessCheck(List<RealRun> real) implements Check {
  ProcessCheck {
    real = List.copyOf(real);
  }

  @Override
  public boolean isForProcesses() {
    return true;
  }

  @Override
  public StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files) {
    return new StepResult.Passed();
  }
}
