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
   * Why Maelstrom passes programs that fail a step.
   *
   * @param because the reason, as the end of a sentence
   * @param about whether a failure is the mistake that the step is about
   * @param fits whether the reason holds for such a failure
   * @param holdsLater whether the reason is worth telling a learner who works on a later challenge
   */
  public record Extra(
      String because,
      Predicate<StepFailure> about,
      Predicate<StepFailure> fits,
      boolean holdsLater) {}

  /** The same step, which asks for more than the challenge. */
  Step beyond(Extra more) {
    return new Step(id, challenge, sentence, guide, check, kinds, Optional.of(more));
  }

  /** The same, if Maelstrom never notices the mistake that the step is about. */
  Step beyond(String because, Predicate<StepFailure> about) {
    return beyond(new Extra(because, about, failure -> true, true));
  }

  /** The same, if the step is about its own kinds of findings. */
  Step beyond(String because) {
    return beyond(because, failure -> kinds.contains(failure.kind()));
  }

  /** Whether a failure only happened in this optional step, and is not what the step is about. */
  public boolean isBeside(StepFailure failure) {
    return extra.isPresent()
        && (NEVER_EXCUSED.contains(failure.kind()) || !extra.get().about.test(failure));
  }

  /** The same step with another check. */
  public Step with(Check other) {
    return new Step(id, challenge, sentence, guide, other, kinds, extra);
  }

  /**
   * Says why Maelstrom would not notice this failure; empty if it could. The later steps have not
   * been tried, so the program may still fail its challenge.
   */
  public Optional<String> whyMaelstromPasses(StepFailure failure) {
    return extra
        .filter(more -> !isBeside(failure) && more.fits.test(failure))
        .map(
            more ->
                "Assuming the other steps pass, this program would still pass the official challenge %s, because %s."
                    .formatted(challenge.id(), more.because));
  }

  /**
   * The same, unless it would falsely comfort a learner who works on this challenge, or whose node
   * died or hung: that this followed a repeat does not prove that the repeat caused it.
   */
  public Optional<String> whyMaelstromPasses(StepFailure failure, Challenge goal) {
    // Missing replies are excused only if the node answered everything except the repeats.
    boolean isUnproven = failure.haltsAfterCopy() && failure.kind() != FindingKind.NO_ANSWER;
    return whyMaelstromPasses(failure)
        .filter(any -> goal.targets().isEmpty()) // the mistake may cost too many messages
        .filter(any -> !isUnproven && (goal == challenge || extra.get().holdsLater));
  }
}
