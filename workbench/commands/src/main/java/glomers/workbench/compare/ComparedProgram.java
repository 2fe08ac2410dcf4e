package glomers.workbench.compare;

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
 * A program in a comparison: either one of the workbook's solutions or the user's own. Immutable.
 *
 * @param ours which of the workbook's solutions this is; empty for a user's program
 * @param challenge the challenge that the program was written for, if known
 * @param notWrittenFor the names of the default scenarios that the program is allowed to fail, as
 *     they go beyond its challenge; empty unless the program was named on the command line
 */
public record ComparedProgram(
    SystemUnderTest system,
    Optional<OurProgram> ours,
    Optional<Challenge> challenge,
    List<String> notWrittenFor) {

  /**
   * Wraps one of the workbook's solutions for a comparison.
   *
   * @param defaultScenarios the default scenarios, keyed by name. The solution is allowed to fail
   *     any of them that go beyond its challenge.
   */
  public static ComparedProgram ours(
      SystemUnderTest system, OurProgram program, Map<String, Scenario> defaultScenarios) {
    Challenge solves = program.challenge();
    return new ComparedProgram(
        system,
        Optional.of(program),
        Optional.of(solves),
        uncoveredScenarios(solves, defaultScenarios));
  }

  /**
   * Wraps a user's program for a comparison.
   *
   * @param defaultScenarios the default scenarios, keyed by name. A program run from Java source is
   *     allowed to fail any of them that go beyond its challenge.
   */
  public static ComparedProgram own(
      SystemUnderTest system, Map<String, Scenario> defaultScenarios) {
    Path project =
        system.origin() instanceof FromSource source
            ? source.directory()
            : system.executable().getParent();
    Optional<Challenge> challenge = new JavaProject(project).challenge().flatMap(Challenge::of);
    List<String> notWrittenFor =
        system.origin() instanceof FromSource && challenge.isPresent()
            ? uncoveredScenarios(challenge.get(), defaultScenarios)
            : List.of();
    return new ComparedProgram(system, Optional.empty(), challenge, notWrittenFor);
  }

  /** Whether this is one of the workbook's solutions rather than a user's program. */
  public boolean isOurs() {
    return ours.isPresent();
  }

  /** The challenge that the program is written for, if that has targets. */
  Optional<Challenge> aim() {
    return challenge.filter(it -> it.targets().isPresent());
  }

  /** Whether this is the workbook's solution to a challenge, or a variant of that solution. */
  boolean solves(Challenge goal) {
    return ours.filter(OurProgram.solving(goal).variants()::contains).isPresent();
  }

  private static List<String> uncoveredScenarios(
      Challenge challenge, Map<String, Scenario> scenarios) {
    return scenarios.keySet().stream()
        .filter(name -> !challenge.covers(scenarios.get(name)))
        .toList();
  }
}
