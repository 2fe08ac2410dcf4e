package glomers.workbench.learn.steps;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.threads.interleaving.Interleaving;
import glomers.workbench.threads.interleaving.Interleavings;
import glomers.workbench.threads.races.Race;
import glomers.workbench.threads.races.Races;
import glomers.workbench.threads.races.Sharing;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds a program's data races, and thread interleavings that make it fail. The searches run ahead
 * in the background, so that the steps spend less time waiting. Thread-safe.
 */
public final class ThreadFindings {
  private static final String OMITTED =
      "the search for thread interleavings is left out, because the program starts threads or"
          + " sleeps";

  private final RewrittenProgram program;
  private final RewrittenProgram original; // not rewritten
  private final CompletableFuture<Races.Report> races;
  private final Map<Sharing, CompletableFuture<Interleavings.Report>> searches =
      new ConcurrentHashMap<>();
  private volatile boolean isSearchWanted;
  private volatile Optional<String> problem = Optional.empty();
  private volatile Optional<String> limit = Optional.empty();

  public ThreadFindings(LoadedProgram loaded, List<String> args) throws ProgramException {
    program = RewrittenProgram.of(loaded.compiled(), args);
    original = new RewrittenProgram(loaded, args, program.sites(), program.source());
    races =
        CompletableFuture.supplyAsync(() -> {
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
    limit = all.limit();
    List<Race> real =
        all.races().stream().filter(it -> !it.keepsLock() || !findsHang(it.sharing())).toList();
    return new Races.Report(real, all.problem(), all.limit(), all.thrown(), all.isOverrun());
  }

  private boolean findsHang(Sharing sharing) {
    return awaitSearch(sharing)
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
    Interleavings.Report report = awaitSearch(sharing);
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
   * Like {@link #interleaving}, but ignores some kinds of failure. A search ends at its first
   * failure, so if that is of such a kind, another search continues past it.
   */
  Optional<Interleaving> interleavingExcept(Set<FindingKind> ignored, Sharing sharing) {
    return interleaving(sharing)
        .flatMap(found ->
            ignored.contains(found.failure().kind())
                ? Interleavings.find(program, sharing, kind -> !ignored.contains(kind)).found()
                : Optional.of(found));
  }

  /**
   * Returns an exception that the search of one category met on legal input. The original program
   * must throw it, too, because rewriting may have caused it.
   */
  Optional<Located> thrown(Sharing sharing) {
    return awaitSearch(sharing)
        .thrown()
        .flatMap(any -> Interleavings.find(original, sharing).thrown());
  }

  /** Like {@link #thrown}, for the race detector's run, in which messages are lost. */
  Optional<Located> thrownUnderFaults() {
    return races.join().thrown().flatMap(any -> Races.find(original).thrown());
  }

  /** Searches for an interleaving that acknowledges or shows a value before it is synced. */
  Interleavings.Report earlyAcknowledgement() {
    Interleavings.Report report = Interleavings.findEarlyAcknowledgement(program);
    problem = problem.or(report::problem);
    return new Interleavings.Report(
        report.found(),
        report.problem(),
        report.thrown().flatMap(any -> Interleavings.findEarlyAcknowledgement(original).thrown()));
  }

  /** Returns a warning if any of the searches requested so far could not be completed. */
  public Optional<String> remark() {
    return problem.map("the concurrency checks are incomplete because "::concat);
  }

  /** Says what the checks that were asked for have left out, if anything. */
  public Optional<String> omission() {
    if (!isSearchWanted || Interleavings.canRun(program)) {
      return limit;
    }
    return Optional.of(
        OMITTED
            + limit.map(", and "::concat).orElse(". The check for data races covers all threads"));
  }

  private Interleavings.Report awaitSearch(Sharing sharing) {
    isSearchWanted = true;
    startSearch(sharing);
    return searches.get(sharing).join();
  }

  private void startSearch(Sharing sharing) {
    searches.computeIfAbsent(
        sharing, any -> CompletableFuture.supplyAsync(() -> Interleavings.find(program, sharing)));
  }
}
