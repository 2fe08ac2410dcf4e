package glomers.workbench.learn;

import glomers.workbench.learn.steps.RealRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** A test run that belongs to a step. It can be cancelled and attempted again. Thread-safe. */
final class PlannedRun {
  final int step; // the step's index in the ladder
  final RealRun run;
  private final Runner runner;
  private volatile FutureTask<RealRun.Completed> task;

  /** Performs a run, blocking until it has completed. */
  interface Runner {
    RealRun.Completed run(PlannedRun planned) throws IOException, InterruptedException;
  }

  PlannedRun(int step, RealRun run, Runner runner) {
    this.step = step;
    this.run = run;
    this.runner = runner;
    renew();
  }

  /** Replaces the task with a new, unstarted one, so that the run can be performed again. */
  void renew() {
    task = new FutureTask<>(() -> runner.run(this));
  }

  FutureTask<RealRun.Completed> task() {
    return task;
  }

  void awaitEnd() {
    try {
      task.get();
    } catch (ExecutionException | CancellationException e) {
      // awaitResult() reports a failed or cancelled run, so this method can ignore the exception.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Waits for the run to complete, and returns its result or propagates its failure. */
  RealRun.Completed awaitResult() throws IOException, InterruptedException {
    try {
      return task.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof InterruptedException || Thread.interrupted()) {
        // Propagate the interrupt, which the task may have consumed while running on this thread.
        throw new InterruptedException("the run was given up");
      }
      if (e.getCause() instanceof IOException || e.getCause() instanceof UncheckedIOException) {
        throw new IOException(e.getCause().getMessage(), e.getCause());
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /**
   * Whether this run competes with other runs for processor time. A {@code SILENT} run does not,
   * because it mostly waits. Nor does an {@code ALONE} run, which waits for competing runs to end.
   */
  boolean competesForProcessors() {
    return !run.has(RealRun.Trait.SILENT) && !run.has(RealRun.Trait.ALONE);
  }
}
