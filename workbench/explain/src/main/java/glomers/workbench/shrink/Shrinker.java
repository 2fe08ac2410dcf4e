package glomers.workbench.shrink;

import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.Setting;
import glomers.workbench.scenario.Settings;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Searches for the smallest scenario that fails as a given test did. It writes out the test's
 * operations and faults, then removes what the failure doesn't need. Deterministic: the same
 * failure gives the same result. Used once, by one thread.
 */
public final class Shrinker {
  private static final long LEAST_PLAIN_VALUE = 100;
  private static final int MANY_NODES = 8;

  private static final List<Reduction> REDUCTIONS =
      List.of(new FewerEvents(), new FewerNodes(), Shrinker::simplerSettings, new ShorterTimes());

  private final Failure failure;
  private final Failure inAnyOrder;
  private final Budget budget;
  private final Progress progress;
  private final Map<Scenario, Boolean> tried = new LinkedHashMap<>();
  private int runs;
  private Scenario best; // the smallest scenario so far that fails

  private Shrinker(Outcome original, Budget budget, Progress progress) {
    failure = Failure.of(original);
    inAnyOrder = Failure.inAnyOrderOfReads(original);
    this.budget = budget;
    this.progress = progress;
  }

  /** Follows the progress of a search. */
  @FunctionalInterface
  public interface Progress {
    /** Ignores the progress. */
    Progress NONE = (runs, failing) -> {};

    /**
     * Called after each scenario that was tried.
     *
     * @param runs number of scenarios so far
     * @param failing the smallest failing scenario so far
     */
    void tried(int runs, Scenario failing);
  }

  /**
   * The result of a search.
   *
   * @param outcome the outcome of the smallest scenario that fails
   * @param failure how it fails, which is how the original failed, up to the order of the final
   *     reads
   * @param faults the kinds of faults that the original had; the smallest scenario may have simpler
   *     ones
   * @param runs number of scenarios that were tried
   */
  public record Shrunk(Outcome outcome, Failure failure, List<Fault.Kind> faults, int runs) {
    public Shrunk {
      faults = List.copyOf(faults);
    }

    /** The smallest scenario. */
    public Scenario scenario() {
      return outcome.scenario();
    }
  }

  /**
   * Shrinks a failure.
   *
   * @param outcome the failure
   * @param budget when it is spent, the smallest scenario so far is the result
   * @return empty if the test's operations and faults, written out, do not fail in the same way
   * @throws IllegalArgumentException if the outcome is no failure
   */
  public static Optional<Shrunk> shrink(Outcome outcome, Budget budget, Progress progress) {
    if (!Failure.of(outcome).isFailure()) {
      throw new IllegalArgumentException("there is nothing to shrink: the test did not fail");
    }
    return new Shrinker(outcome, budget, progress).shrink(writtenOut(outcome));
  }

  /** The scenario of a test, with its operations and faults given explicitly. */
  private static Scenario writtenOut(Outcome outcome) {
    Scenario scenario = outcome.scenario();
    // A client waits for a reply, so an operation may have begun after the limit.
    long limit = Math.max(scenario.timeLimitNanos(), outcome.schedule().endNanos());
    return ScenarioBuilder.of(scenario).schedule(outcome.schedule()).timeLimit(limit).build();
  }

  private Optional<Shrunk> shrink(Scenario begin) {
    best = begin;
    if (!fails(begin)) {
      return Optional.empty();
    }
    try {
      reduce();
    } catch (BudgetSpent expected) {
      // The smallest scenario so far is the result.
    }
    Outcome plainer = budget.run(withPlainValues(best));
    Outcome outcome = failsAlike(plainer) ? plainer : budget.run(best);
    return Optional.of(new Shrunk(outcome, Failure.of(outcome), begin.faults(), runs));
  }

  /** Applies the reductions until none of them helps. */
  private void reduce() {
    // Usually fewer events cost the fewest runs, but fewer nodes make each run much shorter.
    // And once few events remain, a failure among many nodes tends to need those very nodes.
    if (budget.isTight() || best.nodeCount() >= MANY_NODES) {
      best = new FewerNodes().reduce(best, this::fails);
    }
    Scenario before;
    do {
      before = best;
      for (Reduction reduction : REDUCTIONS) {
        best = reduction.reduce(best, this::fails);
      }
    } while (!best.equals(before));
  }

  /** Raises small values, which look like indexes and counts beside a program's state. */
  private static Scenario withPlainValues(Scenario scenario) {
    List<ScheduledOperation> operations = scenario.schedule().invocations();
    if (operations.stream()
        .flatMap(operation -> operation.broadcast().stream())
        .noneMatch(value -> value >= 0 && value < LEAST_PLAIN_VALUE)) {
      return scenario;
    }
    List<ScheduledOperation> raised =
        operations.stream()
            .map(old ->
                new ScheduledOperation(
                    old.atNanos(),
                    old.node(),
                    old.broadcast().map(value -> value + LEAST_PLAIN_VALUE)))
            .toList();
    return ScenarioBuilder.of(scenario)
        .schedule(Schedule.of(raised, scenario.schedule().scheduledFaults()))
        .build();
  }

  /** Gives each setting its simplest value, if it has one. */
  private static Scenario simplerSettings(Scenario scenario, Predicate<Scenario> fails) {
    Scenario best = scenario;
    for (Setting<?> setting : Settings.ALL) {
      Scenario variant = setting.simpler(best);
      best = !variant.equals(best) && fails.test(variant) ? variant : best;
    }
    return best;
  }

  /** Tries a candidate, and keeps it if it fails, as every reduction does. */
  private boolean fails(Scenario candidate) {
    if (!tried.containsKey(candidate)) {
      if (budget.isSpent(runs)) {
        throw new BudgetSpent();
      }
      progress.tried(++runs, best);
      tried.put(candidate, failsAlike(budget.run(candidate)));
    }
    boolean fails = tried.get(candidate);
    best = fails ? candidate : best;
    return fails;
  }

  private boolean failsAlike(Outcome run) {
    return Failure.of(run).equals(failure) || Failure.inAnyOrderOfReads(run).equals(inAnyOrder);
  }

  /** Ends the current reduction, which could otherwise build thousands of unused candidates. */
  private static final class BudgetSpent extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
