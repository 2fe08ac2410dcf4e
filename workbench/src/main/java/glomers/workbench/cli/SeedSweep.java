package glomers.workbench.cli;

import glomers.common.node.NodeProgram;
import glomers.workbench.checker.Verdict;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Row;
import glomers.workbench.report.SweepSummary;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.SeedResult;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.Sweep;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.SeedRange;
import glomers.workbench.text.Lines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * {@code glomers simulate --seeds}: runs one scenario with many seeds, and reports which fail.
 *
 * @param command makes the command that repeats one run
 */
record SeedSweep(
    Supplier<NodeProgram> node,
    SystemUnderTest system,
    Scenario scenario,
    SeedRange seeds,
    Function<Scenario, String> command,
    StoreFlags store) {

  /** Runs all seeds, prints the results, and returns the exit status. */
  int run(StopSignal stop) throws InterruptedException, IOException {
    SweepSummary summary = new SweepSummary();
    boolean stopped = false;
    StopSignal.Running running = stop.running(Thread.currentThread()::interrupt);
    store.say(
        Lines.wrapped(
            StoredRun.settings(system, scenario)
                + (", seeds " + seeds.first() + " to " + seeds.last())));
    try (ProgressLine line =
        ProgressLine.of(
            system.name(),
            bar -> bar.setUnit(" runs", 1).setInitialMax(seeds.size()).showSpeed())) {
      Sweep.runWhile(
          seeds,
          this::simulate,
          result -> {
            summary.add(result);
            line.show(summary.runs(), summary.failures() + " failed");
            if (store.json()) {
              System.out.println(SweepSummary.json(result));
            }
            if (result.isHandlerTimeout()) {
              store.say(
                  new Row("stopped", "after seed " + result.seed() + ", whose run does not end"));
            }
            boolean isRead = !store.json() || !System.out.checkError(); // not after | head -1
            return isRead && !result.isHandlerTimeout();
          });
    } catch (InterruptedException e) {
      stopped = true;
      store.say(
          new Row("stopped", "by a signal: the lines below count only the runs that had ended"));
    } finally {
      running.over();
    }
    if (!store.json()) {
      System.out.print(summary.block());
    }
    if (!stopped) {
      showFirstFailure(summary, stop);
    }
    if (!store.json()) {
      boolean unsettled = stopped && summary.verdict() == Verdict.VALID;
      Paint paint = Paint.stdout();
      System.out.println(unsettled ? paint.stopped() : paint.lastLine(summary.verdict()));
    }
    return VerdictText.exitStatus(summary.verdict());
  }

  /** Runs the first failing seed again, to store its records and the page that shows it. */
  private void showFirstFailure(SweepSummary summary, StopSignal stop) throws IOException {
    Optional<SeedResult> failure = summary.firstFailure();
    if (failure.isPresent() && store.wantsPage()) {
      Optional<Path> page =
          StoredRun.simulate(
                  system,
                  node,
                  scenario.withSeed(failure.get().seed()),
                  failure.get().command(),
                  StoredRun.directory(system, store),
                  store,
                  new PictureFlags(),
                  false,
                  stop)
              .page();
      page.ifPresent(
          file -> store.say(new Row("report", file + " shows seed " + failure.get().seed())));
      store.open(page);
    }
  }

  private SeedResult simulate(long seed) {
    Scenario seeded = scenario.withSeed(seed);
    return SeedResult.of(Simulation.run(seeded, node, system.args()), command.apply(seeded));
  }
}
