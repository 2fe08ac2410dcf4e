package glomers.workbench.races;

import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.Probe;
import glomers.workbench.instrumentation.Rewriter;
import glomers.workbench.program.Compilation.Compiled;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.ProgramException;
import glomers.workbench.program.SourceLines;
import java.util.List;
import java.util.Optional;

/**
 * Finds data races of a program: it runs a {@linkplain Rewriter rewritten} copy of it in one small
 * simulation, on one thread, and follows what would be in no order on several. It does not depend
 * on luck: the same program always has the same races.
 */
public final class Races {
  private Races() {}

  /**
   * The races of a program that can be loaded.
   *
   * @param args the program's arguments
   */
  public static Report find(Compiled program, List<String> args) {
    try {
      return findIn(program, args);
    } catch (ProgramException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Report findIn(Compiled program, List<String> args) throws ProgramException {
    SourceLines source = new SourceLines(program.project().read());
    Rewriter rewriter = new Rewriter(program.classes(), source);
    LoadedProgram copy = LoadedProgram.load(program.with(rewriter.classes()));
    ProgramGuard guard = new ProgramGuard();
    Recorder recorder = new Recorder(rewriter.sites(), guard::progress);
    return guard.run(
        () -> {
          Probe.setObserver(recorder);
          try {
            Optional<String> problem = new RecordedRun(copy, args, recorder, guard).run();
            return new Report(races(recorder, source), problem);
          } finally {
            Probe.setObserver(null);
          }
        },
        overrun -> new Report(List.of(), Optional.of(overrun.text())));
  }

  private static List<Race> races(Recorder recorder, SourceLines source) {
    return recorder.suspicions().all().stream()
        .map(found -> new Race(found.sharing(), found.text(), source.in(found.places())))
        .toList();
  }

  /**
   * What the run of a program showed. Immutable.
   *
   * @param races one for each field, in the order in which they were found
   * @param problem why the program could not finish the run; empty if it did
   */
  public record Report(List<Race> races, Optional<String> problem) {
    public Report {
      races = List.copyOf(races);
    }
  }
}
