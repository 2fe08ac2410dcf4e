package glomers.workbench.shrink;

import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;

/**
 * Runs the simulations that shrink one failure, and limits their cost. It counts runs, events and
 * bytes rather than time, so the result is the same on every machine. Not thread-safe.
 */
public final class Budget {
  /** The maximum number of runs in an {@link #ample} budget. */
  public static final int MOST_RUNS = 3000;

  /** The maximum number of runs after the learner saves a file; low, to keep feedback fast. */
  private static final int MOST_RUNS_OF_SAVE = 300;

  private static final long MOST_EVENTS_OF_SAVE = 400_000;
  private static final long MAX_BYTES_OF_SAVE = 20_000_000;

  private static final int FEW_RUNS = 80;

  /** The safety margin that is added to each run's event limit, if the budget limits events. */
  private static final long SPARE_EVENTS = 5_000;

  private static final long SPARE_BYTES = 500_000;

  private final Runner runner;
  private final int maxRuns;
  private final long maxEvents;
  private final long maxBytes;
  private long maxEventsPerRun = Long.MAX_VALUE;
  private long maxBytesPerRun = Long.MAX_VALUE;
  private long events;
  private long bytes;

  /** Runs the failing program in a simulation. Implementations must be deterministic. */
  @FunctionalInterface
  public interface Runner {
    Outcome run(Scenario scenario, Journal journal, EventLoop loop) throws InterruptedException;
  }

  private Budget(Runner runner, int maxRuns, long maxEvents, long maxBytes) {
    this.runner = runner;
    this.maxRuns = maxRuns;
    this.maxEvents = maxEvents;
    this.maxBytes = maxBytes;
  }

  /** Returns a budget that limits only runs, for {@code --shrink} and a project's own tests. */
  public static Budget ample(Runner runner) {
    return new Budget(runner, MOST_RUNS, Long.MAX_VALUE, Long.MAX_VALUE);
  }

  /** Returns a small budget, for shrinking automatically after the learner saves a file. */
  public static Budget afterSave(Runner runner) {
    return new Budget(runner, MOST_RUNS_OF_SAVE, MOST_EVENTS_OF_SAVE, MAX_BYTES_OF_SAVE);
  }

  boolean isSpent(int runs) {
    return runs >= maxRuns || events >= maxEvents || bytes >= maxBytes;
  }

  /** Whether the budget may end before the search does. Call this right after the first run. */
  boolean isTight() {
    return events > maxEvents / FEW_RUNS;
  }

  /**
   * Runs a scenario and charges its events and bytes to the budget. If the budget limits these, a
   * run is stopped once it is far larger than the first run. Such a run would not simplify the
   * failure, and one message storm could use up the budget.
   */
  Outcome run(Scenario scenario) {
    if (maxEvents == Long.MAX_VALUE) {
      return runOutsideBudget(scenario, Journal.NONE);
    }
    EventLoop loop = EventLoop.virtual();
    WorkBudget work = new WorkBudget(loop, maxEventsPerRun, maxBytesPerRun);
    Outcome outcome = run(scenario, work, loop);
    if (events == 0) {
      maxEventsPerRun = 2 * loop.events() + SPARE_EVENTS;
      maxBytesPerRun = 2 * work.bytes() + SPARE_BYTES;
    }
    events += loop.events();
    bytes += work.bytes();
    return work.isExceeded() ? outcome.asStopped("it is too large") : outcome;
  }

  /** Runs a scenario with no limit, and without charging it to the budget. */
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
