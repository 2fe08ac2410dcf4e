package glomers.workbench.learn;

import glomers.workbench.finding.Finding;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Counterexamples;
import glomers.workbench.learn.steps.Figures;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.RealRun.Trait;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepJudge;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import glomers.workbench.machine.Processors;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.TargetsResult;
import glomers.workbench.text.Directories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Tests a program whose nodes are processes. Real-time runs spend most of their time waiting, so
 * the runs of all steps execute in parallel, taking turns to start their nodes. When a run fails,
 * the runs of later steps are cancelled. Must be called from a single thread.
 */
final class SideBySide implements AutoCloseable {
  /** The number of initial steps whose runs start early, to give quick feedback. */
  private static final int FIRST_STEPS = 3;

  /** How long to wait for cancelled runs to stop using the processors. */
  private static final long CANCELLATION_MILLIS = 400;

  private static final String TOO_BUSY =
      "The processors are busy or throttled, so your program may not be to blame. Try again when the machine is less busy.\n";

  private final Ladder ladder;
  private final Subject subject;
  private final Path directory;
  private Optional<RealRun> failed = Optional.empty();
  private final List<PlannedRun> runs = new ArrayList<>(); // in the order of the steps
  private final RunThreads threads = new RunThreads();
  private final StartGate gate;
  private final BooleanSupplier isBusy; // tests whether other programs are loading the machine
  private final AtomicInteger directoryCount = new AtomicInteger();

  /**
   * Starts the runs in the background.
   *
   * @param directory the directory for the runs' files, which {@link #close} deletes
   * @param previouslyFailed the run that failed in the previous attempt, which is started first
   */
  SideBySide(Ladder ladder, Subject subject, Path directory, Optional<RealRun> previouslyFailed) {
    this(
        ladder,
        subject,
        directory,
        previouslyFailed,
        Processors::areBusy,
        StartGate.forThisMachine());
  }

  SideBySide(
      Ladder ladder,
      Subject subject,
      Path directory,
      Optional<RealRun> previouslyFailed,
      BooleanSupplier isBusy,
      StartGate gate) {
    this.ladder = ladder;
    this.subject = subject;
    this.directory = directory;
    this.isBusy = isBusy;
    this.gate = gate;
    for (int number = 0; number < ladder.steps().size(); number++) {
      Step step = ladder.steps().get(number);
      for (RealRun run : ladder.skips(step) ? List.<RealRun>of() : step.check().real()) {
        runs.add(new PlannedRun(number, run, this::perform));
      }
    }
    runs.stream()
        .filter(next -> previouslyFailed.filter(next.run::equals).isPresent())
        .forEach(next -> threads.parallel.execute(next.task()));
    submitAll();
  }

  /**
   * Waits for a run, and returns whether it failed. Returns empty if the run was cancelled, was
   * inconclusive, or belongs to no step.
   */
  Optional<Boolean> fails(RealRun run) throws IOException, InterruptedException {
    for (PlannedRun next : runs) {
      if (next.run.equals(run)) {
        next.awaitEnd();
        return next.task().isCancelled() || next.awaitResult().isInDoubt(judge(next.step))
            ? Optional.empty()
            : Optional.of(next.awaitResult().failure(judge(next.step)).isPresent());
      }
    }
    return Optional.empty();
  }

  /** Returns the run that {@link #report} found to be failing or inconclusive, if any. */
  Optional<RealRun> failed() {
    return failed;
  }

  /** Submits all runs. The first steps get a head start, so that basic mistakes show quickly. */
  private void submitAll() {
    List<PlannedRun> first = runs.stream().filter(next -> next.step < FIRST_STEPS).toList();
    first.forEach(next -> threads.parallel.execute(next.task()));
    threads.reserved.execute(() -> {
      first.stream().filter(next -> next.run.until().isPresent()).forEach(PlannedRun::awaitEnd);
      submit(runs.stream().filter(next -> next.step >= FIRST_STEPS).toList());
    });
  }

  /**
   * Submits the given runs, longest first to minimise the total time. Runs that need the processors
   * to themselves are performed last, one at a time.
   */
  private void submit(List<PlannedRun> batch) {
    batch.stream()
        .filter(next -> next.run.has(Trait.SILENT))
        .forEach(next -> threads.reserved.execute(next.task()));
    batch.stream()
        .filter(PlannedRun::competesForProcessors)
        .sorted(Comparator.comparing(next -> -next.run.scenario().timeLimitNanos()))
        .forEach(next -> threads.parallel.execute(next.task()));
    List<FutureTask<RealRun.Completed>> alone =
        batch.stream().filter(next -> next.run.has(Trait.ALONE)).map(next -> next.task()).toList();
    threads.reserved.execute(() -> {
      runs.stream().filter(PlannedRun::competesForProcessors).forEach(PlannedRun::awaitEnd);
      alone.forEach(FutureTask::run);
    });
  }

  private RealRun.Completed perform(PlannedRun planned) throws IOException, InterruptedException {
    try (StartGate.Turn turn =
        planned.step < FIRST_STEPS ? gate.bypass() : gate.await(planned.run.scenario().nodeIds())) {
      Path runDirectory =
          Files.createDirectories(
              directory.resolve(Integer.toString(directoryCount.getAndIncrement())));
      RealRun.Completed completed = planned.run.start(subject, runDirectory, turn);
      if (completed.failure(judge(planned.step)).isPresent()
          && !completed.isInDoubt(judge(planned.step))) {
        runs.stream()
            .filter(later -> later.step > planned.step)
            .forEach(later -> later.task().cancel(true));
      }
      turn.runEnded();
      return completed;
    }
  }

  private StepJudge judge(int step) {
    return ladder.judge(ladder.steps().get(step));
  }

  /** Waits for a step's runs, and judges them. Must be called in the order of the steps. */
  StepReport report(Step step, CounterexampleFiles files) throws IOException, InterruptedException {
    int number = ladder.steps().indexOf(step);
    long longest = 0;
    StepResult.Passed all = new StepResult.Passed();
    for (PlannedRun next : runs.stream().filter(run -> run.step == number).toList()) {
      StepResult result =
          next.awaitResult().isInDoubt(judge(number))
              ? retryAlone(next, files)
              : result(next, files);
      longest = Math.max(longest, TimeUnit.NANOSECONDS.toMillis(next.awaitResult().nanos()));
      if (!(result instanceof StepResult.Passed passed)) {
        failed = Optional.of(next.run);
        return new StepReport(step, result, longest);
      }
      all = all.and(passed);
    }
    return new StepReport(step, all, longest);
  }

  private StepResult result(PlannedRun planned, CounterexampleFiles files)
      throws IOException, InterruptedException {
    RealRun.Completed completed = planned.awaitResult();
    Optional<Finding> finding = completed.failure(judge(planned.step));
    if (finding.isEmpty()) {
      return new StepResult.Passed(
          completed.remarks(judge(planned.step)), Optional.of(completed.ran().outcome()));
    }
    StepFailure failure = new Counterexamples(subject, files).ofProcesses(completed, finding.get());
    return new StepResult.Failed(planned.run.unusual().map(failure::foundIn).orElse(failure));
  }

  /**
   * Repeats a failed run alone, in case other runs delayed it. Unfinished runs are cancelled, and
   * restarted if the retry passes. If the machine is still too busy, the step may stay undecided.
   */
  private StepResult retryAlone(PlannedRun planned, CounterexampleFiles files)
      throws IOException, InterruptedException {
    List<PlannedRun> unfinished = runs.stream().filter(next -> !next.task().isDone()).toList();
    unfinished.forEach(next -> next.task().cancel(true));
    TimeUnit.MILLISECONDS.sleep(CANCELLATION_MILLIS);
    boolean wasBusy = isBusy.getAsBoolean();
    planned.renew();
    planned.task().run();
    Outcome outcome = planned.awaitResult().ran().outcome();
    Optional<Finding> finding = planned.awaitResult().failure(judge(planned.step));
    String figures = Figures.of(outcome).map("\nThe run had %s."::formatted).orElse("");
    if (finding.isEmpty()) {
      unfinished.forEach(PlannedRun::renew);
      submit(unfinished);
    } else if (outcome.isInDoubt(finding.get())) {
      if (outcome
          .targets()
          .filter(targets -> targets.status() == TargetsResult.Status.IN_DOUBT)
          .isPresent()) {
        return new StepResult.Undecided(
            "the machine was too busy to deliver messages in time" + figures,
            /* needsProcesses= */ false);
      } else if (wasBusy || isBusy.getAsBoolean()) {
        return new StepResult.Undecided(
            TOO_BUSY + finding.get().message() + figures, /* needsProcesses= */ false);
      }
    }
    return result(planned, files);
  }

  /** Cancels the remaining runs, and deletes the runs' directory. */
  @Override
  public void close() {
    runs.forEach(run -> run.task().cancel(true));
    threads.close();
    try {
      Directories.delete(directory);
    } catch (IOException e) {
      // Deletion can fail while a node is still writing. Leftover directories don't accumulate,
      // because the next attempt reuses their names.
    }
  }
}
