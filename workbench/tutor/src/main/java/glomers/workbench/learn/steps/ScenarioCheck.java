package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Sweep;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.shrink.WorkBudget;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Runs the program in many scenarios, small ones first, and judges each run. In this process, it
 * runs a scenario for each seed until the step's {@link WorkShare} is spent, and shrinks the first
 * failure. Processes run in real time, so there are fewer scenarios for them. Immutable.
 *
 * @param runs the number of seeds
 * @param simulated the scenario for a seed
 * @param real the runs of processes
 */
public record ScenarioCheck(int runs, LongFunction<Scenario> simulated, List<RealRun> real)
    implements Check {
  private static final Finding STORM =
      new Finding(
          FindingKind.MESSAGE_STORM,
          "your nodes caused a message storm, so the steps before \"avoids message storms\" are cut short");

  public ScenarioCheck {
    real = List.copyOf(real);
  }

  /** The same check with another number of seeds. */
  ScenarioCheck withRuns(int number) {
    return new ScenarioCheck(number, simulated, real);
  }

  /** The same check with one more run of processes. */
  ScenarioCheck with(RealRun run) {
    return new ScenarioCheck(
        runs, simulated, Stream.concat(real.stream(), Stream.of(run)).toList());
  }

  @Override
  public int seeds() {
    return runs;
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    return run(subject, judge, files, share, outcome -> {});
  }

  /** Runs the check, and passes each outcome to an observer, in the order of the seeds. */
  StepResult run(
      Subject subject,
      StepJudge judge,
      CounterexampleFiles files,
      WorkShare share,
      Consumer<Outcome> observer)
      throws IOException, InterruptedException {
    AtomicReference<StepResult.Passed> passed = new AtomicReference<>(new StepResult.Passed());
    AtomicInteger omitted = new AtomicInteger(runs);
    AtomicReference<Judged> last = new AtomicReference<>();
    Sweep.runWhile(
        SeedRange.count(share.isSpent() ? 1 : runs),
        subject.threads().filter(ThreadFindings::hangs).isEmpty() && !share.isNearlySpent(),
        seed -> run(subject, judge, simulated.apply(seed)),
        run -> {
          last.set(run);
          observer.accept(run.outcome);
          passed.set(
              passed
                  .get()
                  .and(
                      new StepResult.Passed(judge.remarks(run.outcome), Optional.of(run.outcome))));
          omitted.decrementAndGet();
          share.spend(run.work);
          if (judge.postponesStorm(run.outcome)) {
            share.endForStorm();
          }
          return run.against.isEmpty() && !share.isSpent() && !share.hasMetStorm();
        });
    Judged run = last.get();
    if (share.hasMetStorm() && run.against.isEmpty()) {
      return passed.get().and(new StepResult.Passed(List.of(STORM), Optional.empty()));
    }
    return run.against.isEmpty()
        ? passed.get().withOmittedSeeds(omitted.get())
        : new StepResult.Failed(
            new Counterexamples(subject, files)
                .ofSimulation(run.outcome, run.against.get(), judge));
  }

  private static Judged run(Subject subject, StepJudge judge, Scenario scenario) {
    try {
      EventLoop loop = subject.loop();
      WorkBudget meter = new WorkBudget(loop, Long.MAX_VALUE, Long.MAX_VALUE);
      Outcome outcome = subject.run(scenario, meter, loop);
      return new Judged(outcome, judge.against(outcome), WorkShare.workOf(outcome, meter.bytes()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the sweep was abandoned", e);
    }
  }

  private record Judged(Outcome outcome, Optional<Finding> against, long work) {}
}
