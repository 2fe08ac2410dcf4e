package glomers.workbench.console;

import glomers.workbench.checker.Verdict;
import glomers.workbench.report.Row;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Sweep;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.text.Lines;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * Runs the seeds of {@code --seeds} and shows the progress. It stops early at a signal, after a
 * handler that never ends, or if nobody reads the JSON lines.
 */
public record SweepRunner(SeedRange seeds, Output output, StopSignal stop) {
  /**
   * Runs each seed, on all processors.
   *
   * @param name labels the progress line
   * @param title describes the scenario
   * @param simulate runs the programs with one seed; several threads call it at the same time
   * @param collect receives what {@code simulate} returned, in the order of the seeds, and returns
   *     the runs' results
   * @return whether a signal stopped the sweep
   */
  public <T> boolean run(
      String name, String title, LongFunction<T> simulate, Function<T, List<SeedResult>> collect) {
    AtomicLong failures = new AtomicLong();
    StopSignal.Running running = stop.running(Thread.currentThread()::interrupt);
    output.say(Lines.wrapped(title + ", seeds " + seeds.first() + " to " + seeds.last()));
    // JSON lines would collide with the bar, even if they reach the terminal through a pipe.
    boolean showsBar = !output.json() || Terminal.isStdoutFile();
    try (ProgressLine line = new ProgressLine(name)) {
      Sweep.runWhile(
          seeds,
          simulate,
          runs -> {
            List<SeedResult> results = collect.apply(runs);
            long seed = results.get(0).seed();
            failures.addAndGet(
                results.stream().filter(it -> it.verdict() != Verdict.VALID).count());
            if (showsBar) {
              long done = seed - seeds.first() + 1;
              line.showWithEstimate(done, seeds.size(), "seeds", failures + " failed");
            }
            boolean hangs = results.stream().anyMatch(SeedResult::isHandlerTimeout);
            if (hangs) {
              ProgressLine.erase();
              output.say(new Row("stopped", "after seed " + seed + ", because that run hangs"));
            }
            boolean isRead = !output.json() || !System.out.checkError(); // not after | head -1
            return isRead && !hangs;
          });
      return false;
    } catch (InterruptedException e) {
      output.say(
          new Row("stopped", "by a signal: the lines below count only the runs that finished"));
      return true;
    } finally {
      running.over();
    }
  }

  /**
   * Prints the last line, and returns the exit status. A stopped sweep without a failure has no
   * verdict.
   */
  public int conclude(Verdict verdict, Verdict targets, boolean stopped) {
    if (!output.json()) {
      Paint paint = Paint.stdout();
      System.out.println(
          stopped && verdict.and(targets) == Verdict.VALID
              ? paint.stopped()
              : paint.lastLine(verdict, targets));
    }
    return VerdictText.exitStatus(verdict.and(targets));
  }
}
