package glomers.workbench.interleaving;

import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.Rewriter;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SourceLines;
import glomers.workbench.races.Sharing;
import java.util.List;
import java.util.Optional;

/**
 * Finds an order of a few calls that breaks a program. The search is bounded by the number of runs
 * and never by a clock, so the same program has the same result on each machine. Immutable.
 */
public final class Interleavings {
  /** The most runs for those who call. With one preemption, few programs need as many. */
  private static final int MOST_RUNS = 400;

  private static final int MOST_PREEMPTIONS = 2;

  private final LoadedProgram program;
  private final Rewriter rewriter;
  private final SourceLines source;
  private final List<String> args;

  private Interleavings(
      LoadedProgram program, Rewriter rewriter, SourceLines source, List<String> args) {
    this.program = program;
    this.rewriter = rewriter;
    this.source = source;
    this.args = List.copyOf(args);
  }

  /**
   * Those of a program.
   *
   * @param args the program's arguments
   * @throws ProgramException if it can't be loaded
   */
  public static Interleavings of(Compiled program, List<String> args) throws ProgramException {
    SourceLines source = new SourceLines(program.project().read());
    Rewriter rewriter = new Rewriter(program.classes(), source);
    Compiled copy = program.with(rewriter.classes());
    return new Interleavings(LoadedProgram.load(copy), rewriter, source, args);
  }

  /** The first order that breaks the program, with the fewest preemptions. */
  public Optional<Interleaving> find(Sharing sharing) {
    ProgramGuard guard = new ProgramGuard();
    InterleavingSearch search =
        new InterleavingSearch(program, args, rewriter.sites(), guard, MOST_RUNS);
    List<Encounter> encounters =
        Encounter.ALL.stream().filter(encounter -> encounter.sharing() == sharing).toList();
    Optional<InterleavingSearch.Found> found =
        guard.run(
            () -> search.find(encounters, MOST_PREEMPTIONS),
            overrun -> Optional.empty()); // another check names code that does not end
    return found.map(
        of -> {
          InterleavingTable table =
              new InterleavingTable(of.run(), of.wrong(), rewriter.sites(), source);
          Wrong wrong = new Wrong(of.wrong().kind(), of.wrong().text() + table.remark());
          return new Interleaving(sharing, wrong, table.lines(), table.places());
        });
  }
}
