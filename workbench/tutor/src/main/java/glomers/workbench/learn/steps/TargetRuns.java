package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Judges a program by the targets of a challenge. These runs are large, so the seeds take turns, a
 * run ends once it has certainly sent too many messages, and such a run is not repeated. A small
 * run comes first, because its failures can be shrunk and traced. Immutable.
 */
record TargetRuns(Challenge challenge) implements Check {
  /** Clients never start twice as many operations as the rate asks for. */
  private static final int MARGIN = 2;

  @Override
  public List<RealRun> real() {
    return List.of(RealRun.of(Scenarios.full(challenge, 0)).with(RealRun.Trait.ALONE));
  }

  @Override
  public int seeds() {
    return 2;
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    Optional<Outcome> small = smallFailure(subject);
    Optional<Finding> found = small.flatMap(judge::against);
    if (found.isPresent()) {
      return new StepResult.Failed(
          new Counterexamples(subject, files).ofSimulation(small.get(), found.get(), judge));
    }
    StepResult.Passed all = new StepResult.Passed();
    for (int seed = 0; seed < seeds(); seed++) {
      Scenario scenario = Scenarios.full(challenge, seed);

      EventLoop loop = subject.loop();
      MessageTally tally = new MessageTally(loop, messageLimit());
      Outcome outcome = subject.run(scenario, tally, loop);
      Optional<Finding> failure = judge.against(outcome);
      boolean missesTargets = failure.filter(it -> it.is(FindingKind.TARGETS_MISSED)).isPresent();
      if (tally.hasReachedLimit()
          || (missesTargets && outcome.messagesPerOperation() >= target())) {
        return new StepResult.Failed(tooManyMessages(subject, outcome, tally));
      }
      if (failure.isPresent()) {
        return new StepResult.Failed(
            new Counterexamples(subject, files).ofSimulation(outcome, failure.get(), judge));
      }
      all = all.and(new StepResult.Passed(judge.remarks(outcome), Optional.of(outcome)));
    }
    return all;
  }

  /**
   * Runs one value for each node. If that fails, looks for a value that also fails alone, which
   * leaves the shrinker's budget for removing nodes.
   */
  private Optional<Outcome> smallFailure(Subject subject) throws InterruptedException {
    Scenario scenario = Scenarios.oneValueEach(challenge);
    Optional<Outcome> together = lossOrException(subject, scenario);
    if (together.isPresent()) {
      for (ScheduledOperation broadcast : scenario.schedule().invocations()) {
        Schedule one = Schedule.of(List.of(broadcast), List.of());
        Optional<Outcome> alone =
            lossOrException(subject, ScenarioBuilder.of(scenario).schedule(one).build());
        if (alone.isPresent()) {
          return alone;
        }
      }
    }
    return together;
  }

  /** Runs a scenario, and returns its outcome if a value is missing or the program threw. */
  private Optional<Outcome> lossOrException(Subject subject, Scenario scenario)
      throws InterruptedException {
    EventLoop loop = subject.loop();
    MessageTally tally = new MessageTally(loop, messageLimit());
    Outcome outcome = subject.run(scenario, tally, loop);
    boolean fails =
        !outcome.exceptions().isEmpty()
            || (outcome.completed() && !MissingValues.of(outcome).isEmpty());
    return fails && !tally.hasReachedLimit() ? Optional.of(outcome) : Optional.empty();
  }

  private long messageLimit() {
    Scenario full = Scenarios.full(challenge, 0);
    double operations = full.rate() * full.timeLimitNanos() / Scenario.seconds(1);
    return Math.round(MARGIN * target() * operations);
  }

  private double target() {
    return challenge.targets().orElseThrow().messagesPerOperation();
  }

  private StepFailure tooManyMessages(Subject subject, Outcome outcome, MessageTally tally) {
    long operations = Math.max(1, outcome.stats().invoked());
    long messages = outcome.net().servers().sent();
    String got =
        String.format(
            Locale.ROOT,
            "%.1f messages per operation, but the target is under %.0f",
            messages / (double) operations,
            target());
    if (outcome.completed()) {
      List<String> reasons = outcome.targets().orElseThrow().reasons(); // the first is that one
      for (String delay : reasons.subList(1, reasons.size())) {
        got += "; " + delay;
      }
      got += Figures.besidesMisses(outcome);
    } else {
      String why =
          outcome.abortedBy().map(Finding::message).orElse("it could no longer meet the target");
      got += "\nThis is the figure so far. The run was stopped early: " + why + ".";
    }
    got += tally.repeats(operations, target());
    List<String> lines = new ArrayList<>(tally.table(operations));
    lines.addAll(List.of("", "To see the messages on a page, run the command below."));
    return StepFailure.withoutPage(
        new Finding(FindingKind.TARGETS_MISSED, got), subject, outcome, lines);
  }
}
