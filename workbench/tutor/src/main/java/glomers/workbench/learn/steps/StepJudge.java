package glomers.workbench.learn.steps;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.FindingKind.Trait;
import glomers.workbench.finding.Phrases;
import glomers.workbench.finding.Storm;
import glomers.workbench.history.Operation;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.TargetsResult.Status;
import glomers.workbench.run.Timeouts;
import glomers.workbench.run.watch.Refusals;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.values.FinalReads;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides whether a run fails a step. Every finding counts, except those that another step is
 * about, those that say nothing against the program, and habits, which are only remarked on.
 * Immutable.
 *
 * @param others the kinds of findings that a later step is about, or one that is skipped
 * @param later those of them that only a later challenge is about, with the challenge
 * @param fatal those of them that still count if they abort a run, because such a run proves
 *     nothing
 * @param skipped the kinds that a skipped step is about, which fail no completed run
 * @param isChallenge whether a run also fails if {@code test} or {@code simulate} would call it
 *     invalid
 */
public record StepJudge(
    Set<FindingKind> others,
    Map<FindingKind, Challenge> later,
    Set<FindingKind> fatal,
    Set<FindingKind> skipped,
    boolean isChallenge) {
  /** Habits that say why a client got no reply. */
  private static final Set<FindingKind> WRONG_REPLIES =
      Set.of(FindingKind.REPLY_TO_NO_REQUEST, FindingKind.REPLY_WITHOUT_IN_REPLY_TO);

  /** What a program gets if its clients wait too long. */
  private static final Set<FindingKind> LATE =
      Set.of(
          FindingKind.NO_ANSWER,
          FindingKind.LATE_ANSWER,
          FindingKind.HELD_BACK,
          FindingKind.SILENCED,
          FindingKind.NEVER_OK_BROADCAST,
          FindingKind.NEVER_OK_READ);

  public StepJudge {
    others = Set.copyOf(others);
    later = Map.copyOf(later);
    fatal = Set.copyOf(fatal);
    skipped = Set.copyOf(skipped);
  }

  StepJudge(Set<FindingKind> others, Map<FindingKind, Challenge> later) {
    this(others, later, Set.of(), Set.of(), false);
  }

  /** Returns a judge for runs with so few requests that a correct program may refuse them all. */
  StepJudge ofFewRequests() {
    Set<FindingKind> ignored =
        EnumSet.of(FindingKind.NEVER_OK_BROADCAST, FindingKind.NEVER_OK_READ);
    ignored.addAll(others);
    return new StepJudge(ignored, later, fatal, skipped, false);
  }

  /** Returns the run as {@code simulate} would judge it, but without the skipped mistakes. */
  Outcome lenient(Outcome outcome) {
    return outcome.lenient().without(skipped);
  }

  /** What speaks against the program in a run; empty if nothing does. */
  public Optional<Finding> against(Outcome outcome) {
    return first(outcome, finding -> finding.is(FindingKind.DATA_RACE))
        .or(() -> missed(outcome).filter(missed -> isWasteful(outcome))) // explains missing answers
        .or(() -> first(outcome, finding -> !finding.has(Trait.LESSER)))
        .map(finding -> finding.is(FindingKind.NO_ANSWER) ? reason(outcome, finding) : finding)
        .or(() -> outcome.abortedBy().filter(finding -> fatal.contains(finding.what())))
        .or(() -> refused(outcome))
        .or(() -> missing(outcome))
        .or(() -> first(outcome, finding -> true))
        .or(() -> missed(outcome))
        .or(() -> isChallenge ? whyInvalid(lenient(outcome)) : Optional.empty());
  }

  private static Optional<Finding> whyInvalid(Outcome outcome) {
    return outcome.verdict() == Verdict.INVALID ? outcome.reason() : Optional.empty();
  }

  /**
   * Whether a storm aborted the run, and a later step of this ladder will look for it. An exception
   * may be the cause of a storm, so the step then goes on to find that.
   */
  boolean postponesStorm(Outcome outcome) {
    return outcome
        .abortedBy()
        .filter(it -> it.subject() instanceof Storm && outcome.exceptions().isEmpty())
        .map(Finding::what)
        .filter(
            kind -> others.contains(kind) && !skipped.contains(kind) && !later.containsKey(kind))
        .isPresent();
  }

  /** Whether the step about races, {@code concurrent}, is skipped or has not been reached. */
  boolean ignoresThreads() {
    return others.contains(FindingKind.DATA_RACE);
  }

  /** The habits that a run shows, which lose no value; and what a later challenge asks for. */
  List<Finding> remarks(Outcome outcome) {
    return Stream.concat(
            counting(outcome).filter(finding -> finding.has(Trait.HABIT)),
            outcome.findings().stream()
                .filter(finding -> later.containsKey(finding.what()))
                .map(finding -> finding.has(Trait.HABIT) ? finding : announced(finding)))
        .toList();
  }

  /** Adds that a later step will fail. That is not true of a habit, which never fails a step. */
  private Finding announced(Finding finding) {
    FindingKind kind = finding.what();
    return finding.withMessage(
        "%s. A later step, in challenge %s, expects %s"
            .formatted(finding.message(), later.get(kind).id(), kind.due()));
  }

  private Finding reason(Outcome outcome, Finding missingAnswer) {
    return counting(outcome)
        .filter(finding -> WRONG_REPLIES.contains(finding.what()))
        .findFirst()
        .orElse(missingAnswer);
  }

  private Optional<Finding> first(Outcome outcome, Predicate<Finding> which) {
    return counting(outcome).filter(finding -> !finding.has(Trait.HABIT)).filter(which).findFirst();
  }

  private Stream<Finding> counting(Outcome outcome) {
    boolean waits = waitsForSlowService(outcome);
    return outcome.findings().stream()
        .filter(finding -> finding.isAgainstProgram() && !finding.has(Trait.STRICT))
        .filter(
            finding -> !others.contains(finding.what()) && !finding.is(FindingKind.NO_FINAL_READ))
        .filter(finding ->
            !(waits && (LATE.contains(finding.what()) || finding.has(Trait.DEPENDS_ON_TIME))));
  }

  /**
   * Whether clients gave up because of a latency that the step added, and the challenge lacks. It
   * slows services down, too, so a correct program that needs enough requests can't reply in time.
   * Half of a client's patience is enough: the program may also pause between its requests.
   */
  private static boolean waitsForSlowService(Outcome outcome) {
    Scenario scenario = outcome.scenario();
    long waited = outcome.net().mostServiceRequests() * 2 * scenario.latency().meanNanos();
    return scenario.targets().isEmpty()
        && waited >= Timeouts.MAELSTROM.answerNanos() / 2
        && outcome.findings().stream().anyMatch(finding -> LATE.contains(finding.what()));
  }

  /** A request that a node can't refuse for good: it has no handler, or the handler failed. */
  private static Optional<Finding> refused(Outcome outcome) {
    return outcome.history().stream()
        .filter(operation -> operation.byClient() && isRefusal(operation))
        .findFirst()
        .map(operation -> {
          List<?> error = List.copyOf((Collection<?>) operation.error().orElseThrow());
          String node = outcome.scenario().nodeOf(operation.process());
          return Refusals.finding(node, operation.function(), error.get(0), error.get(1));
        });
  }

  private static boolean isRefusal(Operation operation) {
    return operation.error().orElse("") instanceof Collection<?> error
        && error.size() > 1
        && Refusals.FATAL.contains(String.valueOf(error.iterator().next()));
  }

  /** Names the first missing value, if it is lost or if no other finding comes before it. */
  private Optional<Finding> missing(Outcome outcome) {
    boolean isLost = outcome.workload().verdict() == Verdict.INVALID;
    boolean counts =
        isLost
            || first(outcome, any -> true)
                .filter(it -> it.is(FindingKind.NOT_EVERYWHERE))
                .isPresent();
    List<Long> all = outcome.completed() && counts ? MissingValues.of(outcome) : List.of();
    if (all.isEmpty()) {
      return Optional.empty();
    }
    long value = all.get(0);
    List<String> nodes = FinalReads.of(outcome).lacking(value);
    String reads = nodes.size() == 1 ? "the final read of " : "the final reads of ";
    String where = nodes.isEmpty() ? "the last successful read" : reads + Phrases.some(nodes, 5);
    String share =
        " (" + all.size() + " of " + outcome.workload().attempts() + " values are missing)";
    FindingKind lost =
        isAcknowledged(value, outcome) ? FindingKind.LOST : FindingKind.LOST_AFTER_READ;
    String text = "value " + value + " is missing from " + where + (all.size() == 1 ? "" : share);
    return Optional.of(
        new Finding(isLost ? lost : FindingKind.NOT_EVERYWHERE, text).withValue(value));
  }

  private static boolean isAcknowledged(long value, Outcome outcome) {
    return outcome.history().stream()
        .filter(operation -> operation.isBroadcast() && operation.type() == Operation.Type.OK)
        .anyMatch(operation -> operation.broadcastValue() == value);
  }

  private static boolean isWasteful(Outcome outcome) {
    return outcome
        .scenario()
        .targets()
        .filter(targets -> targets.areFarExceededBy(outcome.messagesPerOperation()))
        .isPresent();
  }

  private static Optional<Finding> missed(Outcome outcome) {
    return outcome
        .targets()
        .filter(targets -> targets.status() == Status.MISSED || targets.status() == Status.IN_DOUBT)
        .map(targets ->
            new Finding(
                FindingKind.TARGETS_MISSED,
                Optional.empty(),
                String.join("; ", targets.reasons()),
                Excuse.anyTime(targets.status() == Status.MISSED ? Excuse.NEVER : Excuse.UNSEEN)));
  }
}
