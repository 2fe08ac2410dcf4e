package glomers.workbench.learn.steps;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Remarks on a node that sends a value back to the node that it got it from. Immutable. */
record EchoCheck() implements Check {
  @Override
  public List<RealRun> real() {
    return List.of(RealRun.of(Scenarios.echo()).with(RealRun.Trait.FINDS_ECHOES));
  }

  @Override
  public StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files)
      throws IOException, InterruptedException {
    EchoDetector detector = new EchoDetector(Scenarios.ECHO_VALUES);
    subject.run(Scenarios.echo(), detector);
    return new StepResult.Passed(detector.finding().stream().toList(), Optional.empty());
  }
}
