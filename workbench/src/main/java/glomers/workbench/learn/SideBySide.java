package glomers.workbench.learn;

import glomers.workbench.finding.Finding;
import glomers.workbench.learn.steps.CounterexampleFiles;
import glomers.workbench.learn.steps.Counterexamples;
import glomers.workbench.learn.steps.Figures;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.RealRun;
import glomers.workbench.learn.steps.RealRun.Trait;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepJudge;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.learn.steps.Subject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/**
 * Runs the processes of all steps of a ladder side by side, because they mostly wait. When a run
 * fails, those of later steps end. Used by one thread.
 */
final class SideBySide implements AutoCloseable {
  /** So many steps are about the first answers of a program. */
  private static final int FIRST_STEPS = 3;

  /** So long, runs that were cancelled may still need the processors. */
  private static final long ENDING_MILLIS = 400;

  private final Ladder ladder;
  private final Subject subject;
  private final Path directory;
  private Optional<RealRun> failed = Optional.empty();
  private final List<PlannedRun> runs = new ArrayList<>(); // in the order of the steps
  private final RunThreads threads = new RunThreads();
  private final MachineLoad load;
  private final AtomicInteger count = new AtomicInteger(); // of the directories

  /**
   * Begins the runs.
   *
   * @param directory for their files; deleted in the end
   * @param before the run that failed before, which comes first
   */
  SideBySide(Ladder ladder, Subject subject, Path directory, Optional<RealRun> before) {
    this(ladder, subject, directory, before, MeasuredLoad.start());
  }

  SideBySide(
      Ladder ladder, Subject subject, Path directory, Optional<RealRun> before, MachineLoad load) {
    this.ladder = ladder;
    this.subject = subject;
    this.directory = directory;
    this.load = load;
    for (int number = 0; number < ladder.steps().size(); number++) {
      Step step = ladder.steps().get(number);
      for (RealRun run : ladder.skips(step) ? List.<RealRun>of() : step.check().real()) {
        runs.add(new PlannedRun(number, run, this::start));
      }
    }
    runs.stream()
        .filter(next -> before.filter(next.run::equals).isPresent())
        .forEach(next -> threads.together(next.task()));
    begin();
  }

  /**
   * Waits for a run, and says whether it fails; empty if no step has it, if that is in doubt, or if
   * an earlier step fails.
   */
  Optional<Boolean> fails(RealRun run) throws IOException, InterruptedException {
    for (PlannedRun next : runs) {
      if (next.run.equals(run)) {
        next.awaitEnd();
        if (next.task().isCancelled()) {
          return Optional.empty();
        }
        RealRun.Ended ended = next.ended();
        Optional<Finding> against = ended.against(judge(next.step));
        return ended.doubt(against).isPresent()
            ? Optional.empty()
            : Optional.of(against.isPresent());
      }
    }
    return Optional.empty();
  }

  /** The run that failed; empty if none did. */
  Optional<RealRun> failed() {
    return failed;
  }

  /**
   * Begins with the first steps, so that a program that does little has its answer soon. When the
   * program has answered, the others follow.
   */
  private void begin() {
    List<PlannedRun> first = runs.stream().filter(next -> next.step < FIRST_STEPS).toList();
    first.forEach(next -> threads.together(next.task()));
    threads.apart(
        () -> {
          first.stream().filter(next -> next.run.until().isPresent()).forEach(PlannedRun::awaitEnd);
          begin(runs.stream().filter(next -> next.step >= FIRST_STEPS).toList());
        });
  }

  /** Begins with the longest, so that all end early. */
  private void begin(List<PlannedRun> some) {
    some.stream()
        .filter(next -> next.run.has(Trait.SILENT))
        .forEach(next -> threads.apart(next.task()));
    some.stream()
        .filter(PlannedRun::isBusy)
        .sorted(Comparator.comparing(next -> -next.run.scenario().timeLimitNanos()))
        .forEach(next -> threads.together(next.task()));
    List<FutureTask<RealRun.Ended>> alone =
        some.stream().filter(next -> next.run.has(Trait.ALONE)).map(next -> next.task()).toList();
    threads.apart(
        () -> {
          runs.stream().filter(PlannedRun::isBusy).forEach(PlannedRun::awaitEnd);
          alone.forEach(FutureTask::run);
        });
  }

  private RealRun.Ended start(PlannedRun planned) throws IOException, InterruptedException {
    Path own =
        Files.createDirectories(directory.resolve(Integer.toString(count.getAndIncrement())));
    long begin = System.nanoTime();
    RealRun.Ended ended = planned.run.start(subject, own);
    if (!ended.isPrompt() && load.isBusySince(begin)) {
      ended = ended.inDoubt();
    }
    Optional<Finding> against = ended.against(judge(planned.step));
    if (against.isPresent() && ended.doubt(against).isEmpty()) {
      runs.stream()
          .filter(later -> later.step > planned.step)
          .forEach(later -> later.task().cancel(true));
    }
    return ended;
  }

  private StepJudge judge(int step) {
    return ladder.judge(ladder.steps().get(step));
  }

  /** Waits for the runs of a step, and judges them. To be called for one step after another. */
  StepReport report(Step step, CounterexampleFiles files) throws IOException, InterruptedException {
    int number = ladder.steps().indexOf(step);
    long longest = 0;
    StepResult.Passed all = new StepResult.Passed();
    for (PlannedRun next : runs.stream().filter(run -> run.step == number).toList()) {
      RealRun.Ended ended = next.ended();
      StepResult result = result(ended, judge(number), files);
      if (result instanceof StepResult.Undecided) {
        ended = again(next);
        result = result(ended, judge(number), files);
      }
      longest = Math.max(longest, TimeUnit.NANOSECONDS.toMillis(ended.nanos()));
      if (!(result instanceof StepResult.Passed passed)) {
        failed = Optional.of(next.run);
        return new StepReport(step, result, longest);
      }
      all = all.and(passed);
    }
    return new StepReport(step, all, longest);
  }

  private StepResult result(RealRun.Ended ended, StepJudge judge, CounterexampleFiles files)
      throws IOException {
    Optional<Finding> against = ended.against(judge);
    Optional<String> doubt = ended.doubt(against);
    if (doubt.isPresent()) {
      String figures = Figures.of(ended.ran().outcome()).map(text -> ": " + text).orElse("");
      return new StepResult.Undecided(doubt.get() + figures);
    }
    return against.isEmpty()
        ? new StepResult.Passed(ended.remarks(judge), Figures.of(ended.ran().outcome()))
        : new StepResult.Failed(
            new Counterexamples(subject, files).ofProcesses(ended, against.get()));
  }

  /**
   * Runs once more what failed while the processors were busy, perhaps with the other runs. So
   * these end, and begin anew if it passes. If other programs keep the processors busy, doubt
   * remains.
   */
  private RealRun.Ended again(PlannedRun planned) throws IOException, InterruptedException {
    List<PlannedRun> rest =
        runs.stream().filter(next -> !next.run.has(Trait.SILENT) && !next.task().isDone()).toList();
    rest.forEach(next -> next.task().cancel(true));
    TimeUnit.MILLISECONDS.sleep(ENDING_MILLIS);
    boolean wasBusy = load.isBusyWithOthers();
    planned.renew();
    planned.task().run();
    RealRun.Ended ended = planned.ended();
    if (ended.against(judge(planned.step)).isEmpty()) {
      rest.forEach(PlannedRun::renew);
      begin(rest);
      return ended.beyondDoubt();
    }
    boolean isInDoubt = !ended.isPrompt() && (wasBusy || load.isBusyWithOthers());
    return isInDoubt ? ended.inDoubt() : ended.beyondDoubt();
  }

  /** Ends the runs that are left. */
  @Override
  public void close() {
    runs.forEach(run -> run.task().cancel(true));
    load.close();
    threads.close();
    delete(directory);
  }

  private static void delete(Path directory) {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException | UncheckedIOException e) {
      // There is none, or a process that is ending still writes. The next climb has the same names.
    }
  }
}
