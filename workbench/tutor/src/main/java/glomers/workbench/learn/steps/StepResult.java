package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of one step of the ladder. Immutable. */
public sealed interface StepResult {
  /**
   * The program does what the step asks for.
   *
   * @param remarks habits that only cost messages
   * @param figures what the targets of its challenge are about; empty if it has none
   */
  public record Passed(List<Finding> remarks, Optional<String> figures) implements StepResult {
    public Passed {
      remarks = List.copyOf(remarks);
    }

    public Passed() {
      this(List.of(), Optional.empty());
    }

    /** What two runs of a step show together. */
    public Passed and(Passed other) {
      return new Passed(
          Stream.concat(remarks.stream(), other.remarks.stream()).toList(),
          figures.or(() -> other.figures));
    }
  }

  /** The program fails. */
  record Failed(StepFailure failure) implements StepResult {}

  /**
   * It can't be said whether the program does what the step asks for.
   *
   * @param why why not, for people
   */
  record Undecided(String why) implements StepResult {}

  /** The step was not tried, because people skip it. */
  record Skipped() implements StepResult {}
}
