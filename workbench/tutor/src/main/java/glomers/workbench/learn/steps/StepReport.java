package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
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
    return besideTheStep()
        .map(failure -> failure.isLoss() ? Guide.LOST : Guide.OTHER)
        .orElse(step.guide());
  }

  /**
   * Returns the name of the optional step that the learner can skip to get past this failure. The
   * checks of threads belong to {@code concurrent}, whichever step runs them.
   */
  public Optional<String> stepToSkip() {
    if (result instanceof StepResult.Failed failed && failed.failure().isAboutThreads()) {
      return Optional.of(GlomersSteps.CONCURRENT);
    }
    return step.extra().filter(any -> besideTheStep().isEmpty()).map(any -> step.id());
  }

  /** Whether {@link #stepToSkip} would skip only this step's checks of threads. */
  public boolean skipsOnlyThreads() {
    return stepToSkip().filter(id -> !id.equals(step.id())).isPresent();
  }

  private Optional<StepFailure> besideTheStep() {
    return result instanceof StepResult.Failed failed
        ? Optional.of(failed.failure()).filter(step::isBeside)
        : Optional.empty();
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
    return result instanceof StepResult.Passed passed ? passed.figures() : Optional.empty();
  }

  /** The same report without some remarks. */
  public StepReport withoutRemarks(Predicate<Finding> which) {
    return remarks().isEmpty()
        ? this
        : new StepReport(
            step,
            new StepResult.Passed(remarks().stream().filter(which.negate()).toList(), figures()),
            millis);
  }
}
