package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.interleaving.Interleaving;
import glomers.workbench.races.Race;
import glomers.workbench.races.Sharing;
import glomers.workbench.text.Line;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;

/**
 * Searches a simulated program for a specific mistake that ordinary scenarios may not reveal.
 * Immutable.
 *
 * @param isAboutThreads whether the search is skipped together with the step {@code concurrent}
 */
record MistakeCheck(Search search, boolean isAboutThreads) implements Check {
  interface Search {
    /** Returns the failure that the mistake causes, or empty if the mistake was not found. */
    Optional<StepFailure> run(Subject subject);
  }

  /**
   * Returns a check for state that threads share without a lock.
   *
   * @param sharing which races to report: those involving clients, peers or timers
   */
  static Check race(Sharing sharing) {
    return ofThreads(
        subject ->
            subject.races().stream()
                .filter(race -> race.sharing() == sharing)
                .findFirst()
                .map(race -> raceFailure(race, subject)));
  }

  private static StepFailure raceFailure(Race race, Subject subject) {
    List<Line> lines = new ArrayList<>(Line.exact(race.source()));
    EnumSet.range(race.sharing(), Sharing.TIMERS).stream()
        .flatMap(sharing -> subject.interleaving(sharing).stream())
        .findFirst()
        .filter(found -> found.locations().stream().anyMatch(race.accesses()::contains))
        .ifPresent(
            found -> {
              lines.add(Line.of(""));
              lines.add(
                  Line.of(
                      "The thread interleaving shown below causes this failure: "
                          + found.failure().text()));
              lines.addAll(Line.exact(found.table()));
            });
    return failure(FindingKind.RACE, new Got(race.text(), race.locations()), lines, subject);
  }

  /** Returns a check for an interleaving of concurrent calls that breaks the program. */
  static Check interleaving(Sharing sharing) {
    return ofThreads(
        subject -> subject.interleaving(sharing).map(found -> interleavingFailure(found, subject)));
  }

  /** Like {@link #interleaving}, but ignores one kind of failure, which another step covers. */
  static Check interleavingExcept(FindingKind ignored, Sharing sharing) {
    return ofThreads(
        subject ->
            subject
                .threads()
                .flatMap(threads -> threads.interleavingExcept(ignored, sharing))
                .map(found -> interleavingFailure(found, subject)));
  }

  /** Returns a check for a handler that acknowledges a value while another is still writing it. */
  static Check earlyAcknowledgement() {
    return ofThreads(
        subject ->
            subject
                .threads()
                .flatMap(ThreadFindings::earlyAcknowledgement)
                .map(found -> interleavingFailure(found, subject)));
  }

  private static StepFailure interleavingFailure(Interleaving found, Subject subject) {
    FindingKind kind = found.failure().kind();
    return StepFailure.withoutSeed(
        switch (kind) {
          case DUPLICATE_IN_READ -> FindingKind.ADDED_BY_TWO_HANDLERS;
          case ACKNOWLEDGED_EARLY -> kind;
          default -> FindingKind.UNLOCKED;
        },
        kind.due(),
        new Got(found.failure().text(), found.failure().locations(), found.locations()),
        Line.exact(found.table()),
        subject);
  }

  /**
   * Returns a check that a node deduplicates values received from two peers. The check sends more
   * values than the ordinary scenarios do.
   */
  static Check sameValues() {
    return new MistakeCheck(
        subject ->
            SameValues.shownTwice(subject.inProcess().orElseThrow(), subject.program().args())
                .map(
                    "a client sent value %s to both n1 and n2, and n0 listed it twice in a read"
                        ::formatted)
                .map(
                    got ->
                        failure(FindingKind.DUPLICATE_IN_READ, new Got(got), List.of(), subject)),
        /* isAboutThreads= */ false);
  }

  private static Check ofThreads(Search search) {
    return new MistakeCheck(search, /* isAboutThreads= */ true);
  }

  private static StepFailure failure(FindingKind kind, Got got, List<Line> lines, Subject subject) {
    return StepFailure.withoutSeed(kind, kind.due(), got, lines, subject);
  }

  @Override
  public List<RealRun> real() {
    return List.of();
  }

  @Override
  public StepResult run(Subject subject, StepJudge judge, CounterexampleFiles files) {
    if (isAboutThreads && judge.ignoresThreads()) {
      return new StepResult.Passed();
    }
    return search
        .run(subject)
        .<StepResult>map(StepResult.Failed::new)
        .orElseGet(StepResult.Passed::new);
  }
}
