package glomers.workbench.learn.steps;

import glomers.workbench.scenario.Scenario;
import java.io.IOException;
import java.util.List;

/**
 * A written run that seeds rarely or never draw. Immutable.
 *
 * @param unusual what is unusual about it, as the end of "a run with"
 */
record Edge(String unusual, Scenario scenario) {
  /** Processes make the run only if a step's own runs take at least as long. */
  Check besides(Check own) {
    boolean isFree =
        own.real().stream()
            .anyMatch(run -> run.scenario().timeLimitNanos() >= scenario.timeLimitNanos());
    return new Required(this, isFree ? List.of(RealRun.of(this)) : List.of());
  }

  private record Required(Edge edge, List<RealRun> real) implements Check {
    @Override
    public StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files)
        throws IOException, InterruptedException {
      StepResult result =
          new ScenarioCheck(1, seed -> edge.scenario, real).run(subject, judge, files);
      return result instanceof StepResult.Failed failed
          ? new StepResult.Failed(failed.failure().foundIn(edge.unusual))
          : result;
    }
  }
}
