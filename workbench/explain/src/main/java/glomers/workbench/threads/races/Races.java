package glomers.workbench.threads.races;

import glomers.workbench.concurrent.ThreadUse;
import glomers.workbench.finding.Located;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.instrumentation.Observer;
import glomers.workbench.instrumentation.Probe;
import glomers.workbench.instrumentation.RewrittenProgram;
import glomers.workbench.program.SourceLines;
import java.util.List;
import java.util.Optional;

/**
 * Finds a program's data races. Runs a {@linkplain RewrittenProgram rewritten} copy in one small,
 * single-threaded simulation, and tracks which accesses would be unordered on a real node's
 * threads. The result is deterministic: the same program always yields the same races.
 */
public final class Races {
  private Races() {}

  /**
   * Runs the program once and reports its races. Each node loads its own copy of the program's
   * classes, so that a static lock does not order the threads of different nodes.
   */
  public static Report find(RewrittenProgram program) {
    ProgramGuard guard = new ProgramGuard();
    ThreadUse use = program.nodes().threadUse();
    AccessRecorder recorder =
        new AccessRecorder(program.sites(), guard::progress, use.includes(ThreadUse.WAITS));
    return guard.run(
        () -> {
          Probe.setObserver(recorder);
          try {
            RecordedRun run =
                new RecordedRun(
                    use.declaredFor(program.nodes()::isolated), program.args(), recorder, guard);
            Optional<String> problem = run.run();
            return new Report(
                races(recorder, program.source()), problem, run.limit(), run.thrown, false);
          } finally {
            Probe.setObserver(Observer.NONE);
          }
        },
        overrun ->
            new Report(
                List.of(),
                Optional.of(overrun.message()),
                Optional.empty(),
                Optional.empty(),
                true));
  }

  private static List<Race> races(AccessRecorder recorder, SourceLines source) {
    return recorder.candidates().all().stream()
        .map(found -> found.toRace(source, recorder.threads()))
        .toList();
  }

  /**
   * The result of checking a program for races. Immutable.
   *
   * @param races the races in the order in which they were found, at most one per field
   * @param problem why the run may have missed races: the program threw an exception or could not
   *     finish
   * @param limit says that a limit has ended the run early, through no fault of the program
   * @param thrown the first exception and its input, unless a silent service may have caused it
   * @param isOverrun whether the run was abandoned because the program's code did not return in
   *     time
   */
  public record Report(
      List<Race> races,
      Optional<String> problem,
      Optional<String> limit,
      Optional<Located> thrown,
      boolean isOverrun) {
    public Report {
      races = List.copyOf(races);
    }
  }
}
