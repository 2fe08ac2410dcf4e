package glomers.workbench.page;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.program.SystemUnderTest.FromSource;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A program of a comparison: one of our solutions, or the user's own. Immutable.
 *
 * @param challenge what it is written for; empty if that is not known
 * @param notWrittenFor the names of the scenarios in which a user's program runs, but does not
 *     count
 */
public record ComparedProgram(
    SystemUnderTest system,
    boolean isOurs,
    Optional<Challenge> challenge,
    List<String> notWrittenFor) {

  /** One of our solutions. The only one that is not a part is the one with a disk. */
  public static ComparedProgram ours(SystemUnderTest system) {
    Challenge solves = Challenge.of(system.name()).orElse(Challenge.CRASH);
    return new ComparedProgram(system, true, Optional.of(solves), List.of());
  }

  /**
   * A program of the user's. A Java project counts only where its challenge covers the scenario.
   *
   * @param unasked the scenarios that the user did not choose, by name
   */
  public static ComparedProgram own(SystemUnderTest system, Map<String, Scenario> unasked) {
    Path project =
        system.origin() instanceof FromSource source
            ? source.directory()
            : system.executable().getParent();
    Optional<Challenge> challenge = new JavaProject(project).challenge().flatMap(Challenge::of);
    List<String> notWrittenFor =
        system.origin() instanceof FromSource && challenge.isPresent()
            ? unasked.keySet().stream()
                .filter(it -> !challenge.get().covers(unasked.get(it)))
                .toList()
            : List.of();
    return new ComparedProgram(system, false, challenge, notWrittenFor);
  }
}
