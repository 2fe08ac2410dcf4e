package glomers.workbench.shrink;

import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;

/**
 * Runs the simulations that shrink one failure, and limits their cost. It counts runs and events
 * rather than time, so the result is the same on every machine. Not thread-safe.
 */
public final class Budget {
  /** The maximum number of runs in an {@link #ample} budget. */
  public static final int MOST_RUNS = 3000;

  /** The maximum number of runs after the learner saves a file; low, to keep feedback fast. */
  private static final int MOST_RUNS_OF_SAVE = 300;

  private static final long MOST_EVENTS_OF_SAVE = 100_000;

  private static final int FEW_RUNS = 20;

  /** The safety margin that is added to each run's event limit, if the budget limits events. */
  private static final long SPARE_EVENTS = 5_000;

  private final Runner runner;
  private final int maxRuns;
  private final long maxEvents;
  private long maxEventsPerRun = Long.MAX_VALUE;
  private long events;

  /** Runs the failing program in a simulation. Implementations must be deterministic. */
  @FunctionalInterface
  public interface Runner {
    Outcome run(Scenario scenario, Journal journal, EventLoop loop) throws InterruptedException;
  }

  private Budget(Runner runner, int maxRuns, long maxEvents) {
    this.runner = runner;
    this.maxRuns = maxRuns;
    this.maxEvents = maxEvents;
  }

  /** Returns a budget with no event limit, for {@code --shrink} and a project's own tests. */
  public static Budget ample(Runner runner) {
    return new Budget(runner, MOST_RUNS, Long.MAX_VALUE);
  }

  /** Returns a small budget, for shrinking automatically after the learner saves a file. */
  public static Budget afterSave(Runner runner) {
    return new Budget(runner, MOST_RUNS_OF_SAVE, MOST_EVENTS_OF_SAVE);
  }

  boolean isSpent(int runs) {
    return runs >= maxRuns || events >= maxEvents;
  }

  /** Whether only a few runs fit in the budget. Call this right after the first run. */
  boolean isTight() {
    return events > maxEvents / FEW_RUNS;
  }

  /**
   * Runs a scenario and charges its events to the budget. If the budget limits events, a run is
   * stopped once it is far longer than the first run. Such a run would not simplify the failure,
   * and one message storm could use up the budget.
   */
  Outcome run(Scenario scenario) {
    EventLoop loop = EventLoop.virtual();
    loop.stopAfter(maxEventsPerRun);
    Outcome outcome = run(scenario, Journal.NONE, loop);
    if (events == 0 && maxEvents < Long.MAX_VALUE) {
      maxEventsPerRun = 2 * loop.events() + SPARE_EVENTS;
    }
    events += loop.events();
    return loop.events() > maxEventsPerRun ? outcome.asStopped("it has too many events") : outcome;
  }

  /** Runs a scenario with no event limit, and without charging it to the budget. */
  public Outcome runOutsideBudget(Scenario scenario, Journal journal) {
    return run(scenario, journal, EventLoop.virtual());
  }

  private Outcome run(Scenario scenario, Journal journal, EventLoop loop) {
    try {
      return runner.run(scenario, journal, loop);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while shrinking a failure", e);
    }
  }
}
