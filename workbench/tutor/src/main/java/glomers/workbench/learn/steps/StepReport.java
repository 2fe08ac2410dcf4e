package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A step and its result. Immutable.
 *
 * @param millis how long it took, in milliseconds
 */
public record StepReport(Step step, StepResult result, long millis) {
  /** The words for what happened: the step's own, unless it is about another mistake. */
  public Guide guide() {
    if (!(result instanceof StepResult.Failed failed)) {
      return step.guide();
    }
    StepFailure failure = failed.failure();
    if (failure.kind() == FindingKind.SECOND_INIT_OK) {
      return Guide.SECOND_INIT_OK;
    } else if (failure.lacksLock()
        && (step.isBeside(failure) || !step.id().equals(GlomersSteps.CONCURRENT))) {
      return Guide.LOCKS;
    } else if (!step.isBeside(failure)) {
      return step.guide();
    } else if (failure.context().haltsAfterCopy()) {
      return new Guide(step.guide().task(), Guide.OTHER.hints());
    }
    return failure.isLoss() ? Guide.LOST : Guide.OTHER;
  }

  /**
   * Returns the name of the optional step that the learner can skip to get past this failure. A
   * finding belongs to the optional step that is about it, whichever step reports it.
   */
  public Optional<String> stepToSkip() {
    Optional<String> own = step.extra().map(any -> step.id());
    if (!(result instanceof StepResult.Failed failed)) {
      return own;
    }
    StepFailure failure = failed.failure();
    boolean mayHelp =
        !step.isBeside(failure)
            || failure.context().haltsAfterCopy()
            || failure.context().hadSlowLinks();
    return stepThatExcuses(failure).or(() -> own.filter(any -> mayHelp));
  }

  private Optional<String> stepThatExcuses(StepFailure failure) {
    if (failure.isAboutThreads()) {
      return Optional.of(GlomersSteps.CONCURRENT);
    }
    if (failure.context().abortedRun() && step.extra().isEmpty()) {
      return Optional.empty(); // an aborted run fails a required step, whatever is skipped
    }
    return Ladder.all().stream()
        .filter(other -> other.extra().isPresent() && other.kinds().contains(failure.kind()))
        .map(Step::id)
        .findFirst();
  }

  /** Describes what {@link #stepToSkip} would skip, in words that follow "to skip". */
  public String skipDescription() {
    return stepToSkip()
        .filter(id -> !id.equals(step.id()))
        .map(id -> id.equals(GlomersSteps.CONCURRENT) ? "the concurrency checks" : "this check")
        .orElse("this step");
  }

  public boolean passed() {
    return result instanceof StepResult.Passed;
  }

  public boolean isSkipped() {
    return result instanceof StepResult.Skipped;
  }

  /** Whether the steps after it are not tried. */
  public boolean stops() {
    return !passed() && !isSkipped();
  }

  /** Habits of the program that only cost messages. */
  public List<Finding> remarks() {
    return result instanceof StepResult.Passed passed ? passed.remarks() : List.of();
  }

  /** What the targets of its challenge are about, if it passed; a failure says it itself. */
  public Optional<String> figures() {
    return measured().flatMap(Figures::of);
  }

  /** The run that the {@link #figures} are about. */
  public Optional<Outcome> measured() {
    return result instanceof StepResult.Passed passed ? passed.measured() : Optional.empty();
  }

  /** The runs for the table of costs, if the step passed and made them. */
  public Optional<ProgramSweep> costs() {
    return result instanceof StepResult.Passed passed ? passed.costs() : Optional.empty();
  }

  /** How many of the step's seeds were not run, because the program sends so many messages. */
  public int omittedSeeds() {
    return result instanceof StepResult.Passed passed ? passed.omittedSeeds() : 0;
  }

  public List<String> remarkTexts() {
    return remarks().stream().map(Finding::message).toList();
  }

  /** If the step has passed, adds a remark on how many of an attempt's seeds were run. */
  public StepReport withSeeds(int all, int omitted) {
    String text = "to save time, this attempt ran %s of its %s seeds".formatted(all - omitted, all);
    StepResult.Passed remark =
        new StepResult.Passed(List.of(new Finding(FindingKind.UNFINISHED, text)), Optional.empty());
    return result instanceof StepResult.Passed passed && omitted > 0
        ? new StepReport(step, passed.and(remark), millis)
        : this;
  }

  /** The same report without some remarks. */
  public StepReport withoutRemarks(Predicate<Finding> which) {
    List<Finding> kept = remarks().stream().filter(which.negate()).toList();
    StepResult rest = new StepResult.Passed(kept, measured(), costs(), omittedSeeds());
    return remarks().isEmpty() ? this : new StepReport(step, rest, millis);
  }
}
