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
