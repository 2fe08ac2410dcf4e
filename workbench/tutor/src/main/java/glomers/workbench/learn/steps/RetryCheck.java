package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.journal.Tee;
import glomers.workbench.learn.steps.RealRun.Trait;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.shrink.WorkBudget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Looks for {@link EndlessRetries} after one fault. Immutable.
 *
 * @param fault a one-way cut, which loses acknowledgements, or a partition, which loses the value
 */
record RetryCheck(FaultKind fault) implements Check {
  /** Enough for three nodes that send each other a heartbeat every 10 ms. */
  private static final long MAX_EVENTS = 200_000;

  /** Processes get one run, which notices retries that are up to four seconds apart. */
  @Override
  public List<RealRun> real() {
    RealRun run = RealRun.of(Scenarios.lateFault(fault, 7, 4)).with(Trait.FINDS_ENDLESS_RETRIES);
    return fault == FaultKind.ONE_WAY ? List.of(run) : List.of();
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    Scenario scenario = Scenarios.lateFault(fault, 20, 50);
    EndlessRetries detector = new EndlessRetries(scenario);
    EventLoop loop = subject.loop();
    WorkBudget budget = new WorkBudget(loop, MAX_EVENTS, Long.MAX_VALUE);
    Outcome run = detector.addTo(subject.run(scenario, Tee.of(budget, detector), loop));
    Optional<Finding> failure = EndlessRetries.in(run, FindingKind.NOT_QUIET);
    if (failure.isPresent()) {
      return new StepResult.Failed(
          new Counterexamples(subject, files).ofRetries(run, failure.get()));
    }
    return new StepResult.Passed(
        EndlessRetries.in(run, FindingKind.ENDLESS_VALUES).stream().toList(), Optional.empty());
  }
}
