package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.text.Line;
import glomers.workbench.text.Printable;
import glomers.workbench.threads.interleaving.Interleaving;
import glomers.workbench.threads.interleaving.Interleavings;
import glomers.workbench.threads.races.Race;
import glomers.workbench.threads.races.Sharing;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Searches a simulated program for a specific mistake that ordinary scenarios may not reveal.
 * Immutable.
 *
 * @param isAboutThreads whether the search is skipped together with the step {@code concurrent}
 */
record MistakeCheck(Search search, boolean isAboutThreads) implements Check {
  /** The limit for the text about an exception, which quotes a message of the program. */
  private static final int MAX_CHARS = 4000;

  interface Search {
    /** Returns the failure that the mistake causes, or empty if the mistake was not found. */
    Optional<StepFailure> run(Subject subject, StepJudge judge);
  }

  /**
   * Returns a check for state that threads share without a lock.
   *
   * @param sharing which races to report: those involving clients, peers or timers
   */
  static Check race(Sharing sharing) {
    return ofThreads((subject, judge) ->
        subject.threads().orElseThrow().races().races().stream()
            .filter(race -> race.sharing() == sharing)
            .findFirst()
            .map(race -> raceFailure(race, subject)));
  }

  private static StepFailure raceFailure(Race race, Subject subject) {
    List<Line> lines = new ArrayList<>(Line.exact(race.source()));
    EnumSet.range(race.sharing(), Sharing.TIMERS).stream()
        .flatMap(sharing -> subject.threads().orElseThrow().interleaving(sharing).stream())
        .findFirst()
        .filter(found -> found.locations().stream().anyMatch(race.accesses()::contains))
        .ifPresent(found -> {
          lines.add(Line.of(""));
          lines.add(
              Line.of(
                  "The thread interleaving shown below causes this failure: "
                      + found.failure().text()));
          lines.addAll(Line.exact(found.table()));
        });
    StepFailure failure =
        failure(FindingKind.RACE, new Got(race.text(), race.locations()), lines, subject);
    return race.sharings().equals(Set.of(Sharing.CLIENTS)) ? failure : failure.ofOneClient();
  }

  /**
   * Returns a check for an interleaving of concurrent calls that breaks the program, or for an
   * exception that the calls cause even in order.
   *
   * @param later the kinds of failure that a later step covers
   */
  static Check interleaving(Sharing sharing, FindingKind... later) {
    return ofThreads((subject, judge) -> {
      Set<FindingKind> ignored = new LinkedHashSet<>(judge.skipped());
      ignored.addAll(List.of(later));
      ThreadFindings threads = subject.threads().orElseThrow();
      return either(
          threads.interleavingExcept(ignored, sharing), () -> threads.thrown(sharing), subject);
    });
  }

  /** Returns a check for an exception in the race detector's run, in which messages are lost. */
  static Check exceptionUnderFaults() {
    return ofThreads((subject, judge) ->
        subject
            .threads()
            .flatMap(ThreadFindings::thrownUnderFaults)
            .map(text -> thrownFailure(text, subject)));
  }

  /** Returns a check for a thread that promises a value while another is still writing it. */
  static Check earlyAcknowledgement() {
    return ofThreads((subject, judge) -> {
      Interleavings.Report report = subject.threads().orElseThrow().earlyAcknowledgement();
      return either(report.found(), report::thrown, subject);
    });
  }

  private static Optional<StepFailure> either(
      Optional<Interleaving> found, Supplier<Optional<Located>> thrown, Subject subject) {
    return found
        .map(it -> interleavingFailure(it, subject))
        .or(() -> thrown.get().map(text -> thrownFailure(text, subject)));
  }

  private static StepFailure thrownFailure(Located thrown, Subject subject) {
    List<SourceLocation> locations = thrown.locations();
    List<Line> source = Line.exact(Got.sourceOf(subject.program()).quote(locations));
    return failure(
        FindingKind.THROWS_ON_INPUT,
        new Got(Printable.text(thrown.text(), MAX_CHARS), locations),
        source,
        subject);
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
        subject.climbCommand());
  }

  /**
   * Returns a check that a node deduplicates values received from two peers. The check sends more
   * values than the ordinary scenarios do.
   */
  static Check sameValues() {
    return new MistakeCheck(
        (subject, judge) ->
            SameValues.shownTwice(subject.inProcess().orElseThrow(), subject.program().args())
                .map(
                    "a client sent value %s to both n1 and n2, and n0 listed it twice in a read"
                        ::formatted)
                .map(got ->
                    failure(FindingKind.DUPLICATE_IN_READ, new Got(got), List.of(), subject)),
        /* isAboutThreads= */ false);
  }

  private static Check ofThreads(Search search) {
    return new MistakeCheck(search, /* isAboutThreads= */ true);
  }

  private static StepFailure failure(FindingKind kind, Got got, List<Line> lines, Subject subject) {
    return StepFailure.withoutSeed(kind, kind.due(), got, lines, subject.climbCommand());
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share) {
    if (isAboutThreads && (judge.ignoresThreads() || subject.threads().isEmpty())) {
      return new StepResult.Passed();
    }
    return search
        .run(subject, judge)
        .<StepResult>map(StepResult.Failed::new)
        .orElseGet(StepResult.Passed::new);
  }
}
