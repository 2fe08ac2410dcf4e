package glomers.workbench.learn.steps;

import java.io.IOException;
import java.util.List;

/** How a step judges a program. Thread-safe. */
public interface Check {
  /** The runs that judge a program whose nodes are processes. */
  default List<RealRun> real() {
    return List.of();
  }

  /**
   * Judges a program that runs in this process.
   *
   * @param judge says which findings count
   * @param files where a counterexample is written
   * @param share the work that the step has left; each check makes at least one run
   */
  StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException;

  /** Whether only a program whose nodes are processes can fail. */
  default boolean isForProcesses() {
    return false;
  }

  /** The number of seeds that it runs. */
  default int seeds() {
    return 0;
  }

  /** Several checks, one after another, until one fails or meets a storm. Immutable. */
  record All(List<Check> checks) implements Check {
    static All of(Check... checks) {
      return new All(List.of(checks));
    }

    @Override
    public List<RealRun> real() {
      return checks.stream().flatMap(check -> check.real().stream()).toList();
    }

    @Override
    public StepResult run(
        Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
        throws IOException, InterruptedException {
      StepResult all = new StepResult.Passed();
      for (Check check : checks) {
        if (!share.hasMetStorm()) {
          all = all.then(() -> check.run(subject, judge, files, share));
        }
      }
      return all;
    }

    @Override
    public int seeds() {
      return checks.stream().mapToInt(Check::seeds).sum();
    }
  }
}
