package glomers.workbench.page;

import glomers.workbench.program.JavaProject;
import glomers.workbench.program.OurProgram;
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
 * @param ours its description, if it is one of ours
 * @param challenge what it is written for; empty if that is not known
 * @param notWrittenFor the names of the scenarios in which a named program runs, but does not count
 */
public record ComparedProgram(
    SystemUnderTest system,
    Optional<OurProgram> ours,
    Optional<Challenge> challenge,
    List<String> notWrittenFor) {

  /**
   * One of our solutions.
   *
   * @param unasked the scenarios in which its challenge decides whether it counts, by name
   */
  public static ComparedProgram ours(
      SystemUnderTest system, OurProgram program, Map<String, Scenario> unasked) {
    Challenge solves = program.challenge();
    return new ComparedProgram(
        system, Optional.of(program), Optional.of(solves), beyond(solves, unasked));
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
            ? beyond(challenge.get(), unasked)
            : List.of();
    return new ComparedProgram(system, Optional.empty(), challenge, notWrittenFor);
  }

  /** Whether it is one of our solutions. */
  public boolean isOurs() {
    return ours.isPresent();
  }

  private static List<String> beyond(Challenge challenge, Map<String, Scenario> scenarios) {
    return scenarios.keySet().stream().filter(it -> !challenge.covers(scenarios.get(it))).toList();
  }
}
