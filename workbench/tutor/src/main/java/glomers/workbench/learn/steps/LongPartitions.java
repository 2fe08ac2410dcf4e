package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Overtime;
import glomers.workbench.values.LateValues;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks that no value is lost in a partition that exceeds the challenge's. A value that is only
 * late does not count, and a run that is too large to simulate gets a remark. Immutable.
 */
record LongPartitions() implements Check {
  /** A late value gets this many times the run's length, because a backoff grows with the fault. */
  private static final int PATIENCE = 10;

  /** Enough for two idle nodes whose timers fire every 10 ms for ten minutes. */
  private static final long MAX_EVENTS = 200_000;

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    List<Finding> remarks = new ArrayList<>();
    for (EdgeCase edge : Edges.longPartitions()) {
      Optional<Outcome> run = edge.simulate(subject, MAX_EVENTS);
      if (run.isEmpty()) {
        String text = "this step skipped a run with " + edge.description();
        remarks.add(
            new Finding(
                FindingKind.UNFINISHED, text + ", because your nodes do too much to simulate it"));
      } else if (losesValue(subject, run.get())) {
        Finding loss = Remark.JUDGE.against(run.get()).orElseThrow();
        return new StepResult.Failed(
            new Counterexamples(subject, files, smaller -> losesValue(subject, smaller))
                .ofSimulation(run.get(), loss, Remark.JUDGE)
                .foundIn(edge.description()));
      }
    }
    return new StepResult.Passed(remarks, Optional.empty());
  }

  private static boolean losesValue(Subject subject, Outcome run) {
    long seconds = PATIENCE * TimeUnit.NANOSECONDS.toSeconds(run.scenario().timeLimitNanos());
    return run.completed()
        && !MissingValues.of(run).isEmpty()
        && !LateValues.mayAllArrive(
            subject.program(), run.scenario(), Overtime.AMPLE.atLeast(seconds));
  }
}
