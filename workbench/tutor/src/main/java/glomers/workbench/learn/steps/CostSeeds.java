package glomers.workbench.learn.steps;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.report.CostTable;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * The last check of a challenge with faults. After the step's own runs, it runs the remaining seeds
 * of the {@link CostTable}, so that the table can't show an invalid run of a program that passes.
 * These seeds are judged as {@code simulate} judges them, without {@code --strict}, except that the
 * mistakes of skipped steps don't count. Immutable.
 *
 * @param seeded the step's own seeds, some of which are also the table's
 * @param edges the step's edge cases
 */
public record CostSeeds(Challenge challenge, ScenarioCheck seeded, Check edges) implements Check {
  /** Whether a challenge's costs are measured over many seeds. */
  public static boolean appliesTo(Challenge challenge) {
    return !Scenarios.full(challenge, 0).faults().isEmpty();
  }

  @Override
  public List<RealRun> real() {
    return All.of(seeded, edges).real();
  }

  @Override
  public int seeds() {
    return (int) CostTable.SEEDS.size() + countOutsideTable(seeded.runs());
  }

  /** Counts those of the step's last seeds that the table does not run. */
  private int countOutsideTable(int last) {
    return (int)
        LongStream.range(seeded.runs() - last, seeded.runs())
            .filter(seed -> !isInTable(seeded.simulated().apply(seed)))
            .count();
  }

  @Override
  public StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files)
      throws IOException, InterruptedException {
    Map<Long, CostTable.Run> known = new ConcurrentHashMap<>();
    Consumer<Outcome> keep =
        outcome -> {
          Outcome judged = judge.lenient(outcome);
          if (isInTable(outcome.scenario()) && judged.verdict() != Verdict.INVALID) {
            known.put(outcome.scenario().seed(), CostTable.Run.of(subject.program(), judged));
          }
        };
    StepResult own = seeded.run(subject, judge, files, keep, ScenarioCheck.MAX_MESSAGES);
    if (own instanceof StepResult.Passed passed) {
      own = passed.withOmittedSeeds(countOutsideTable(passed.omittedSeeds()));
    }
    return own.then(() -> edges.run(subject, judge, files))
        .then(() -> completeTable(known, subject, judge, files));
  }

  private boolean isInTable(Scenario scenario) {
    return scenario.seed() <= CostTable.SEEDS.last()
        && scenario.equals(Scenarios.full(challenge, scenario.seed()));
  }

  private StepResult completeTable(
      Map<Long, CostTable.Run> known,
      Subject subject,
      StepJudge stepJudge,
      CounterexampleFiles files)
      throws IOException, InterruptedException {
    Map<Long, Outcome> invalid = new ConcurrentHashMap<>();
    LongFunction<CostTable.Run> measure =
        seed -> {
          Outcome outcome = simulate(subject, seed);
          Outcome judged = stepJudge.lenient(outcome);
          if (judged.verdict() == Verdict.INVALID) {
            invalid.put(seed, outcome);
          }
          return CostTable.Run.of(subject.program(), judged);
        };
    ProgramSweep costs =
        CostTable.collect(
            subject.label(),
            seed -> known.containsKey(seed) ? known.get(seed) : measure.apply(seed),
            run -> run.result().verdict() == Verdict.INVALID);
    if (costs.first(Verdict.INVALID).isEmpty()) {
      return new StepResult.Passed(List.of(), Optional.empty(), Optional.of(costs), 0);
    }
    Outcome outcome = invalid.get(costs.first(Verdict.INVALID).get().seed());
    StepJudge judge = stepJudge.ofVerdict(outcome);
    Finding failure = judge.against(outcome).orElseThrow();
    return new StepResult.Failed(
        new Counterexamples(subject, files).ofSimulation(outcome, failure, judge));
  }

  private Outcome simulate(Subject subject, long seed) {
    Scenario scenario = ScenarioBuilder.of(challenge).seed(seed).build();
    return Simulation.run(scenario, subject.inProcess().orElseThrow(), subject.program().args());
  }
}
