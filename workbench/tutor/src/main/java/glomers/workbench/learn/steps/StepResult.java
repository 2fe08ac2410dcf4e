package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.Outcome;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of one step of the ladder. Immutable. */
public sealed interface StepResult {
  /** A further check of the same step. */
  interface Next {
    StepResult run() throws IOException, InterruptedException;
  }

  /** If this result is a pass, runs the next check, and combines the two results. */
  default StepResult then(Next next) throws IOException, InterruptedException {
    if (!(this instanceof Passed first)) {
      return this;
    }
    StepResult result = next.run();
    return result instanceof Passed second ? first.and(second) : result;
  }

  /**
   * The program does what the step asks for.
   *
   * @param remarks habits that only cost messages
   * @param measured a run that was held against the targets of its challenge; empty if it has none
   * @param costs the runs for the table of costs, if the step made them
   * @param omittedSeeds how many of the step's seeds were not run, because its {@link WorkShare}
   *     was spent
   */
  public record Passed(
      List<Finding> remarks,
      Optional<Outcome> measured,
      Optional<ProgramSweep> costs,
      int omittedSeeds)
      implements StepResult {
    public Passed {
      remarks = List.copyOf(remarks);
      measured = measured.filter(run -> run.targets().isPresent());
    }

    public Passed(List<Finding> remarks, Optional<Outcome> measured) {
      this(remarks, measured, Optional.empty(), 0);
    }

    public Passed() {
      this(List.of(), Optional.empty());
    }

    /** What two runs of a step show together. */
    public Passed and(Passed other) {
      return new Passed(
          Stream.concat(remarks.stream(), other.remarks.stream()).toList(),
          measured.or(() -> other.measured),
          costs.or(() -> other.costs),
          omittedSeeds + other.omittedSeeds);
    }

    Passed withOmittedSeeds(int number) {
      return new Passed(remarks, measured, costs, number);
    }
  }

  /** The program fails. */
  record Failed(StepFailure failure) implements StepResult {}

  /**
   * It can't be said whether the program does what the step asks for.
   *
   * @param why why not, for people
   * @param needsProcesses whether the program can't be simulated; otherwise the machine was busy
   */
  record Undecided(String why, boolean needsProcesses) implements StepResult {}

  /** The step was not tried, because people skip it. */
  record Skipped() implements StepResult {}
}
