package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.interleaving.Interleaving;
import glomers.workbench.interleaving.Interleavings;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.ProgramException;
import glomers.workbench.races.Race;
import glomers.workbench.races.Races;
import glomers.workbench.races.Sharing;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * Finds a program's data races, and thread interleavings that make it fail. The searches run ahead
 * in the background, so that the steps spend less time waiting. Thread-safe.
 */
public final class ThreadFindings {
  private final RewrittenProgram program;
  private final CompletableFuture<Races.Report> races;
  private final Map<Sharing, Search> searches = new EnumMap<>(Sharing.class); // guarded by this
  private volatile Optional<String> problem = Optional.empty();

  private record Search(CompletableFuture<Interleavings.Report> report) {}

  public ThreadFindings(Compiled compiled, List<String> args) throws ProgramException {
    program = RewrittenProgram.of(compiled, args);
    races =
        CompletableFuture.supplyAsync(
            () -> {
              Races.Report found = Races.find(program);
              if (found.races().stream().noneMatch(race -> race.sharing() == Sharing.CLIENTS)) {
                startSearch(Sharing.CLIENTS);
              }
              return found;
            });
  }

  /**
   * Waits for the race detector, and returns its report on state shared without a lock. A lock that
   * is never released is left to the search, if the search finds a hang.
   */
  public Races.Report races() {
    Races.Report all = races.join();
    problem = problem.or(all::problem);
    List<Race> real =
        all.races().stream().filter(it -> !it.keepsLock() || !findsHang(it.sharing())).toList();
    return new Races.Report(real, all.problem(), all.isOverrun());
  }

  private boolean findsHang(Sharing sharing) {
    return startSearch(sharing)
        .report
        .join()
        .found()
        .filter(it -> it.failure().kind() == FindingKind.HANDLER_TIMEOUT)
        .isPresent();
  }

  /**
   * Whether a call is known not to have returned. Runs that start ahead would then only hang, too.
   */
  boolean hangs() {
    return races.isDone() && races.join().isOverrun();
  }

  /**
   * Waits for the search of one category (clients, peers or timers), and returns any failing
   * interleaving. If there is none, starts searching the next category for a later step.
   */
  public Optional<Interleaving> interleaving(Sharing sharing) {
    Interleavings.Report report = startSearch(sharing).report.join();
    problem = problem.or(report::problem);
    if (report.found().isEmpty() && !hangs()) {
      EnumSet.range(sharing, Sharing.TIMERS).stream()
          .skip(1)
          .findFirst()
          .ifPresent(this::startSearch);
    }
    return report.found();
  }

  /**
   * Like {@link #interleaving}, but ignores one kind of failure. A search ends at its first
   * failure, so if that is of this kind, another search continues past it.
   */
  Optional<Interleaving> interleavingExcept(FindingKind ignored, Sharing sharing) {
    return interleaving(sharing)
        .flatMap(
            found ->
                found.failure().kind() == ignored
                    ? search(sharing, kind -> kind != ignored).found()
                    : Optional.of(found));
  }

  /** Searches for an interleaving that acknowledges a value before it is synced. */
  Optional<Interleaving> earlyAcknowledgement() {
    return Interleavings.findEarlyAcknowledgement(program);
  }

  /** Returns a warning if any of the searches requested so far could not be completed. */
  public Optional<String> remark() {
    return problem.map("the concurrency checks are incomplete because "::concat);
  }

  private synchronized Search startSearch(Sharing sharing) {
    return searches.computeIfAbsent(
        sharing,
        any -> new Search(CompletableFuture.supplyAsync(() -> search(sharing, kind -> true))));
  }

  /**
   * Searches for a failing interleaving. If the search is inconclusive and the nodes use the same
   * loaded classes, it is repeated with a class loader for each node.
   */
  private Interleavings.Report search(Sharing sharing, Predicate<FindingKind> counts) {
    Interleavings.Report report = Interleavings.find(program, sharing, false, counts);
    boolean isInconclusive = report.problem().isPresent() && races.join().problem().isEmpty();
    return isInconclusive && program.nodes().isPooled()
        ? Interleavings.find(program, sharing, true, counts)
        : report;
  }
}
