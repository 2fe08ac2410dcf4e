package glomers.workbench.learn;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.loop.HeapWatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Lets a program climb a ladder, until a step fails. Not thread-safe. */
public final class Climb {
  private final Ladder ladder;
  private final CounterexampleFiles files;
  private Optional<RealRun> failed = Optional.empty(); // of processes, in the climb before

  public Climb(Ladder ladder, CounterexampleFiles files) {
    this.ladder = ladder;
    this.files = files;
  }

  /** Follows a climb. Called on the thread that climbs. */
  public interface Listener {
    /** Ignores everything. */
    Listener NONE = new Listener() {};

    /**
     * The run that failed in the climb before was the first of this one.
     *
     * @param fails whether it fails again
     */
    default void repeated(boolean fails) {}

    /** A step begins. */
    default void begins(Step step) {}

    /** A step has ended. */
    default void ended(StepReport report) throws IOException {}
  }

  /**
   * Climbs from the first step.
   *
   * @return the steps that were tried or skipped, in order: none but the last one failed
   * @throws IOException if a counterexample can't be written
   * @throws RuntimeException for an internal error: the guard catches what a program throws
   */
  public List<StepReport> run(Subject subject, Listener listener)
      throws IOException, InterruptedException {
    files.clear();
    files.forgetReplay();
    if (subject.inProcess().isPresent()) {
      return run(subject, step -> simulate(step, subject), listener);
    }
    try (SideBySide runs = new SideBySide(ladder, subject, files.ofRuns(), failed)) {
      if (failed.isPresent()) {
        runs.fails(failed.get()).ifPresent(listener::repeated);
      }
      List<StepReport> reports = run(subject, step -> runs.report(step, files), listener);
      failed = runs.failed();
      return reports;
    }
  }

  /** Says whether a program does what a step asks for. */
  private interface Trial {
    StepReport of(Step step) throws IOException, InterruptedException;
  }

  private List<StepReport> run(Subject subject, Trial trial, Listener listener)
      throws IOException, InterruptedException {
    List<StepReport> reports = new ArrayList<>();
    Set<FindingKind> remarked = new HashSet<>();
    int omitted = 0; // seeds
    for (Step step : ladder.steps()) {
      listener.begins(step);
      StepReport report =
          ladder.skips(step)
              ? new StepReport(step, new StepResult.Skipped(), 0)
              : report(step, subject, trial)
                  .withoutRemarks(finding -> !remarked.add(finding.what()));
      omitted += report.omittedSeeds();
      if (step.equals(ladder.steps().getLast())) {
        report = report.withSeeds(ladder.seeds(), omitted);
      }
      reports.add(report);
      files.keepReplay(report, subject.program().args());
      listener.ended(report);
      if (report.stops()) {
        break;
      }
      files.clear();
    }
    return List.copyOf(reports);
  }

  private StepReport simulate(Step step, Subject subject) throws IOException, InterruptedException {
    long begin = System.nanoTime();
    StepResult result = step.check().run(subject, ladder.judge(step), files, ladder.share(step));
    Optional<String> text = subject.threads().flatMap(it -> it.remark().or(it::omission));
    if (result instanceof StepResult.Passed passed && text.isPresent()) {
      Finding remark = new Finding(FindingKind.RACE, text.get());
      result = passed.and(new StepResult.Passed(List.of(remark), Optional.empty()));
    }
    return new StepReport(step, result, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
  }

  private StepReport report(Step step, Subject subject, Trial trial)
      throws IOException, InterruptedException {
    long begin = System.nanoTime();
    try {
      return trial.of(step);
    } catch (UncheckedIOException e) { // not the program's
      throw new IOException(e.getMessage(), e);
    } catch (IllegalStateException | CompletionException | OutOfMemoryError e) {
      Optional<String> why = UndecidedException.in(e);
      if (why.isPresent()) {
        return new StepReport(
            step, new StepResult.Undecided(why.get(), /* needsProcesses= */ true), 0);
      }
      if (e instanceof IllegalStateException && Thread.interrupted()) {
        throw new InterruptedException("the steps were given up");
      }
      if (!HeapWatch.isCauseOf(e)) {
        throw e;
      }
      return new StepReport(
          step, outOfMemory(), TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
    }
  }

  /** A program can fill the heap with its messages, so that the workbench's own code fails. */
  private static StepResult outOfMemory() {
    String got =
        "the test needed more memory than the workbench has (%s MB). %s"
            .formatted(Runtime.getRuntime().maxMemory() >> 20, HeapWatch.advice());
    return new StepResult.Failed(StepFailure.withoutRun(FindingKind.OUT_OF_MEMORY, got));
  }
}
