package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.trace.Tracer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The first messages of a test with one node: {@code init}, {@code topology}, and a read. The step
 * passes if the conversation comes to the next request. Immutable.
 *
 * @param next the type of the first request that the step is not about
 */
record ConversationCheck(String next) implements Check {
  private static final Scenario SCENARIO =
      ScenarioBuilder.of(Challenge.C3A)
          .seconds(1)
          .schedule(Schedule.of(List.of(ScheduledOperation.read(0, "n0")), List.of()))
          .build();

  @Override
  public List<RealRun> real() {
    return List.of(RealRun.until(next, SCENARIO));
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    EventLoop loop = subject.loop();
    Transcript transcript = new Transcript(loop, Optional.of(next));
    Outcome outcome = subject.run(SCENARIO, transcript, loop);
    Optional<Finding> against = judge.against(outcome);
    if (against.isEmpty()) {
      return new StepResult.Passed();
    }
    return new StepResult.Failed(
        StepFailure.withoutPage(against.get(), subject, outcome, transcript.lines(against.get()))
            .in(SCENARIO, Tracer.of(subject.program(), outcome), List.of(), subject));
  }
}
