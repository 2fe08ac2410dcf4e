package glomers.workbench.learn.steps;

import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.interleaving.Interleaving;
import glomers.workbench.interleaving.Interleavings;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.ProgramException;
import glomers.workbench.races.Races;
import glomers.workbench.races.Sharing;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What threads can break in a program. It is looked for while the steps before run, and only as far
 * as the program climbs. Thread-safe.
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
                begin(Sharing.CLIENTS);
              }
              return found;
            });
  }

  /** State that threads share without a lock. */
  public Races.Report races() {
    problem = problem.or(races.join()::problem);
    return races.join();
  }

  /** An order of calls that breaks the program. The next step may ask for more. */
  public Optional<Interleaving> interleaving(Sharing sharing) {
    Interleavings.Report report = begin(sharing).report.join();
    problem = problem.or(report::problem);
    if (report.found().isEmpty()) {
      EnumSet.range(sharing, Sharing.TIMERS).stream().skip(1).findFirst().ifPresent(this::begin);
    }
    return report.found();
  }

  /** Says why the answers so far may have missed a mistake. */
  public Optional<String> remark() {
    return problem.map("threads were not checked in full. During the check, "::concat);
  }

  private synchronized Search begin(Sharing sharing) {
    return searches.computeIfAbsent(
        sharing, any -> new Search(CompletableFuture.supplyAsync(() -> search(sharing))));
  }

  /** A problem that the reference does not have in the race check may be due to pooled classes. */
  private Interleavings.Report search(Sharing sharing) {
    Interleavings.Report report = Interleavings.find(program, sharing, false);
    boolean isInDoubt = report.problem().isPresent() && races.join().problem().isEmpty();
    return isInDoubt && program.nodes().isPooled()
        ? Interleavings.find(program, sharing, true)
        : report;
  }
}
