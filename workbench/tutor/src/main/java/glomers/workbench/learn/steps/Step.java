package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.scenario.Challenge;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A step of the ladder. Immutable.
 *
 * @param id an identifier for programs
 * @param challenge the challenge whose chapter has the step
 * @param sentence what the program does, as a predicate without a subject
 * @param guide its task and hints
 * @param check how it is judged
 * @param kinds the kinds of findings that this step is about; earlier steps ignore them
 * @param extra why it asks for more than the challenge; empty if it does not. People can skip a
 *     step that does
 */
public record Step(
    String id,
    Challenge challenge,
    String sentence,
    Guide guide,
    Check check,
    Set<FindingKind> kinds,
    Optional<Extra> extra) {
  /** No optional step is about these. Until a node has started, a run is as in Maelstrom. */
  private static final Set<FindingKind> NEVER_EXCUSED =
      Set.of(
          FindingKind.NOT_STARTABLE,
          FindingKind.NO_INIT_OK,
          FindingKind.SECOND_INIT_OK,
          FindingKind.NO_TOPOLOGY_OK,
          FindingKind.THROWS_ON_INPUT,
          FindingKind.UNEXPECTED_VALUE);

  public Step {
    kinds = Set.copyOf(kinds);
  }

  /** A step that asks for what its challenge asks for. */
  Step(String id, Challenge challenge, String sentence, Guide guide, Check check) {
    this(id, challenge, sentence, guide, check, Set.of(), Optional.empty());
  }

  /** The last step of a chapter: the challenge itself. */
  static Step solving(Challenge challenge, Guide guide, RealRun real) {
    return new Step(
        "challenge-" + challenge.id(),
        challenge,
        "solves challenge " + challenge.id(),
        guide,
        new ScenarioCheck(20, seed -> Scenarios.challenge(challenge, seed), List.of(real)));
  }

  /** Whether this is the step that {@link #solving} makes for a challenge. */
  boolean solves(Challenge goal) {
    return id.equals("challenge-" + goal.id());
  }

  /** The same step, which is about some kinds of findings. */
  Step about(FindingKind... own) {
    return new Step(id, challenge, sentence, guide, check, Set.of(own), extra);
  }

  /**
   * What a step asks for beyond its challenge.
   *
   * @param contrast a relative clause that says how the challenge differs from the step
   * @param about whether a failure is the mistake that the step is about
   */
  public record Extra(String contrast, Predicate<StepFailure> about) {}

  /** The same step, which asks for more than the challenge. */
  Step beyond(String contrast, Predicate<StepFailure> about) {
    return new Step(
        id, challenge, sentence, guide, check, kinds, Optional.of(new Extra(contrast, about)));
  }

  /** The same, if the step is about its own kinds of findings. */
  Step beyond(String contrast) {
    return beyond(contrast, failure -> kinds.contains(failure.kind()));
  }

  /** Whether a failure only happened in this optional step, and is not what the step is about. */
  public boolean isBeside(StepFailure failure) {
    return extra.isPresent()
        && (NEVER_EXCUSED.contains(failure.kind()) || !extra.get().about.test(failure));
  }

  /** The same step for processes, which get no long partition. */
  Step forProcesses() {
    return new Step(
        id, challenge, sentence.replace(", long partitions", ""), guide, check, kinds, extra);
  }

  /** The same step with another check. */
  public Step with(Check other) {
    return new Step(id, challenge, sentence, guide, other, kinds, extra);
  }

  /** Says how this step goes beyond its challenge; empty if that is irrelevant to the failure. */
  public Optional<String> whyOptional(StepFailure failure) {
    return extra
        .filter(any -> !isBeside(failure))
        .map(more ->
            "This step goes beyond challenge %s, %s.".formatted(challenge.id(), more.contrast));
  }
}
