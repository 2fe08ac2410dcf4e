package glomers.workbench.learn.steps;

import glomers.workbench.explain.LateValues;
import glomers.workbench.finding.Finding;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Overtime;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks that no value is lost in a partition that exceeds the challenge's. A value that is only
 * late does not count, and neither does a run that is too large to simulate. Immutable.
 */
record LongPartitions() implements Check {
  /** A late value gets this many times the run's length, because a backoff grows with the fault. */
  private static final int PATIENCE = 10;

  /** Enough for two nodes whose timers fire every 10 ms for ten minutes. */
  private static final long MAX_EVENTS = 200_000;

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    for (EdgeCase edge : Edges.longPartitions()) {
      Optional<Outcome> run =
          edge.simulate(subject, MAX_EVENTS).filter(it -> losesValue(subject, it));
      if (run.isPresent()) {
        Finding loss = Remark.JUDGE.against(run.get()).orElseThrow();
        return new StepResult.Failed(
            new Counterexamples(subject, files, smaller -> losesValue(subject, smaller))
                .ofSimulation(run.get(), loss, Remark.JUDGE)
                .foundIn(edge.description()));
      }
    }
    return new StepResult.Passed();
  }

  private static boolean losesValue(Subject subject, Outcome run) {
    long seconds = PATIENCE * TimeUnit.NANOSECONDS.toSeconds(run.scenario().timeLimitNanos());
    return run.completed()
        && !MissingValues.of(run).isEmpty()
        && !LateValues.mayAllArrive(
            subject.program(), run.scenario(), Overtime.AMPLE.atLeast(seconds));
  }
}
