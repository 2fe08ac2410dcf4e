package glomers.workbench.gallery;

import glomers.common.node.NodeProgram;
import glomers.workbench.scenario.ScenarioBuilder;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A wrong program, and what each way to run it finds.
 *
 * @param step the step of the ladder at which it stops
 * @param words what the ladder says there
 */
public record Exhibit(
    Supplier<NodeProgram> program, String step, String words, List<Failure> failures) {

  /**
   * A scenario in which the program fails.
   *
   * @param kinds kinds of failure: the names of the checks that catch it
   * @param smallest the shrunk scenario, in words
   */
  record Failure(
      Supplier<NodeProgram> program, ScenarioBuilder weather, String smallest, Set<String> kinds) {
    @Override
    public String toString() {
      return program.get().name() + ", seed " + weather.build().seed();
    }
  }

  static Exhibit of(Supplier<NodeProgram> program, String step, String words) {
    return new Exhibit(program, step, words, List.of());
  }

  /** The same, with one more scenario in which it fails. */
  Exhibit fails(ScenarioBuilder weather, String smallest, String... kinds) {
    Failure failure = new Failure(program, weather, smallest, Set.of(kinds));
    return new Exhibit(
        program, step, words, Stream.concat(failures.stream(), Stream.of(failure)).toList());
  }

  @Override
  public String toString() {
    return program.get().name();
  }
}
