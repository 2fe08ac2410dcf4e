package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Sweep;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Runs the program in many scenarios, small ones first, and judges each run. In this process, it
 * runs a scenario for each seed, and shrinks the first failure. Processes run in real time, so
 * there are fewer scenarios for them. Immutable.
 *
 * @param runs the number of seeds
 * @param simulated the scenario for a seed
 * @param real the runs of processes
 */
public record ScenarioCheck(int runs, LongFunction<Scenario> simulated, List<RealRun> real)
    implements Check {
  /**
   * The number of messages between nodes after which no further seed is run. They are counted in
   * the order of the seeds, so every machine runs the same seeds.
   */
  static final long MAX_MESSAGES = 1_000_000;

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
  public StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files)
      throws IOException, InterruptedException {
    return run(subject, judge, files, outcome -> {}, MAX_MESSAGES);
  }

  /**
   * Runs the check, and passes each outcome to an observer, from several threads.
   *
   * @param maxMessages ends the check once its runs have sent more messages between nodes
   */
  StepResult run(
      Subject subject,
      StepJudge judge,
      CounterexampleFiles files,
      Consumer<Outcome> observer,
      long maxMessages)
      throws IOException, InterruptedException {
    AtomicReference<StepResult.Passed> passed = new AtomicReference<>(new StepResult.Passed());
    AtomicInteger omitted = new AtomicInteger(runs);
    AtomicLong messages = new AtomicLong();
    AtomicReference<Optional<Suspect>> first = new AtomicReference<>(Optional.empty());
    if (runs > 0) {
      Sweep.runWhile(
          SeedRange.count(runs),
          subject.threads().filter(ThreadFindings::hangs).isEmpty(),
          seed -> run(subject, judge, simulated.apply(seed), observer),
          run -> {
            passed.set(passed.get().and(run.shows));
            first.set(run.suspect);
            omitted.decrementAndGet();
            return run.suspect.isEmpty() && messages.addAndGet(run.messages) <= maxMessages;
          });
    }
    Optional<Suspect> suspect = first.get();
    return suspect.isEmpty()
        ? passed.get().withOmittedSeeds(omitted.get())
        : new StepResult.Failed(
            new Counterexamples(subject, files)
                .ofSimulation(suspect.get().outcome, suspect.get().against, judge));
  }

  private static Judged run(
      Subject subject, StepJudge judge, Scenario scenario, Consumer<Outcome> observer) {
    try {
      Outcome outcome = subject.run(scenario, Journal.NONE);
      observer.accept(outcome);
      return new Judged(
          judge.against(outcome).map(against -> new Suspect(outcome, against)),
          new StepResult.Passed(judge.remarks(outcome), Optional.of(outcome)),
          outcome.net().servers().sent());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Judged(Optional.empty(), new StepResult.Passed(), 0); // the sweep was abandoned
    }
  }

  /** What is kept of a run: its outcome only if it fails. */
  private record Judged(Optional<Suspect> suspect, StepResult.Passed shows, long messages) {}

  /** A run that fails. */
  private record Suspect(Outcome outcome, Finding against) {}
}
