package glomers.workbench.learn.steps;

import glomers.workbench.report.CostTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The last check of a challenge with faults. It runs the challenge with the seeds of the {@link
 * CostTable}, so that the table can't show an invalid run of a program that passes. Immutable.
 */
public record CostSeeds(Challenge challenge) implements Check {
  /** Whether a challenge's costs are measured over many seeds. */
  public static boolean appliesTo(Challenge challenge) {
    return !Scenarios.full(challenge, 0).faults().isEmpty();
  }

  @Override
  public int seeds() {
    return (int) CostTable.SEEDS.size();
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    ProgramSweep costs = new ProgramSweep(subject.label());
    Consumer<Outcome> keep =
        outcome -> {
          CostTable.Run run = CostTable.Run.of(subject.program(), judge.lenient(outcome));
          costs.add(run.result(), run.figures());
        };
    return new ScenarioCheck(seeds(), seed -> Scenarios.full(challenge, seed), List.of())
        .run(subject, judge, files, share, keep)
        .then(() -> new StepResult.Passed(List.of(), Optional.empty(), Optional.of(costs), 0));
  }
}
