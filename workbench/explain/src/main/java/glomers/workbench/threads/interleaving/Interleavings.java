package glomers.workbench.threads.interleaving;

import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.threads.races.Sharing;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds an interleaving of a few concurrent calls that makes a program fail. The search is bounded
 * by the number of runs, not by time, so a program gets the same result on every machine.
 */
public final class Interleavings {
  private static final int MAX_PREEMPTIONS = 2;

  private Interleavings() {}

  /**
   * The result of a search. Immutable.
   *
   * @param found the first failing interleaving found; those with fewer preemptions are tried first
   * @param problem why the search may have missed a failure: the program threw an exception or
   *     could not finish
   * @param thrown the first exception without concurrency, and its input, if that input is legal
   */
  public record Report(
      Optional<Interleaving> found, Optional<String> problem, Optional<Located> thrown) {}

  /** Whether the search can run a program. It has no way to start a thread, or to sleep. */
  public static boolean canRun(RewrittenProgram program) {
    return program.nodes().threadUse() != ThreadUse.THREADS;
  }

  /**
   * Searches for a failing interleaving.
   *
   * @param sharing selects the calls to test: those that involve clients, peers or timers
   */
  public static Report find(RewrittenProgram program, Sharing sharing) {
    return find(program, sharing, kind -> true);
  }

  /** Searches for an interleaving that fails with a kind of finding that {@code counts} accepts. */
  public static Report find(
      RewrittenProgram program, Sharing sharing, Predicate<FindingKind> counts) {
    Report report = search(program, sharing, counts, SearchFault.NONE);
    if (report.found.isPresent() || sharing != Sharing.TIMERS) {
      return report;
    }
    // A message that arrives hides an entry that a race has erased from the sender's outbox.
    Report drops = search(program, sharing, counts, SearchFault.DROPS);
    return new Report(
        drops.found, report.problem.or(drops::problem), report.thrown.or(drops::thrown));
  }

  /**
   * Searches for an interleaving in which a node acknowledges or shows a value that would not
   * survive a crash. Finds none if the value would be lost even without concurrency, as in a design
   * without a disk.
   */
  public static Report findEarlyAcknowledgement(RewrittenProgram program) {
    return search(program, Sharing.CLIENTS, kind -> true, SearchFault.CRASH);
  }

  private static Report search(
      RewrittenProgram program, Sharing sharing, Predicate<FindingKind> counts, SearchFault fault) {
    if (!canRun(program)) {
      return new Report(Optional.empty(), Optional.empty(), Optional.empty());
    }
    ProgramGuard guard = new ProgramGuard();
    InterleavingSearch search = new InterleavingSearch(program, counts, fault, guard);
    List<ConcurrentCalls> callSets =
        switch (fault) {
          case NONE ->
              ConcurrentCalls.ALL.stream().filter(calls -> calls.sharing() == sharing).toList();
          case DROPS -> ConcurrentCalls.WITH_DROPS;
          case CRASH -> ConcurrentCalls.WITH_CRASH;
        };
    Optional<InterleavingSearch.FailingRun> found =
        guard.run(
            () -> search.find(callSets, MAX_PREEMPTIONS),
            overrun -> search.recordProblem(overrun.located()));
    return new Report(
        found.map(failing -> explain(failing, program)), search.problem, search.thrown);
  }

  private static Interleaving explain(
      InterleavingSearch.FailingRun failing, RewrittenProgram program) {
    InterleavingTable table =
        new InterleavingTable(failing.run(), failing.failure(), program.sites(), program.source());
    InterleavingFailure failure = failing.failure().withNote(table.unsafePublicationNote());
    return new Interleaving(failure, table.lines(), table.locations());
  }
}
