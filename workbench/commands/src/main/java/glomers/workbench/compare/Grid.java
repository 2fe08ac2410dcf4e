package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonRuns.Entry;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.SeedResult;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * The results of a comparison: each program in each scenario with one seed, and in one of these
 * scenarios with many seeds. Immutable.
 *
 * @param runs the run of each entry, in order; the last ones are absent if the user stopped them
 * @param swept the name of the scenario whose costs are compared, if there is one
 * @param sweeps each program's seeds in that scenario; empty if only one seed ran
 */
record Grid(
    Lineup lineup,
    List<Entry> entries,
    List<ComparedRun> runs,
    Optional<String> swept,
    Map<ComparedProgram, ProgramSweep> sweeps) {

  /** Whether the user asked for many seeds, so that no run with a single seed counts. */
  boolean isOnlySwept() {
    return runs.isEmpty() && !sweeps.isEmpty();
  }

  List<ComparedRun> runs(Predicate<Entry> wanted) {
    IntStream indexes = IntStream.range(0, runs.size());
    return indexes.filter(i -> wanted.test(entries.get(i))).mapToObj(runs::get).toList();
  }

  List<Row> rows(Predicate<Entry> wanted) {
    return runs(wanted).stream().map(ComparedRun::row).toList();
  }

  Lesson lesson(ComparedProgram program) {
    return new Lesson(program, rows(it -> it.program().equals(program)));
  }

  List<Lesson> lessons() {
    return lineup.all().stream().map(this::lesson).toList();
  }

  List<ProgramSweep> sweeps(Predicate<Entry> wanted) {
    return entries.stream()
        .filter(it -> !sweeps.isEmpty() && it.settings().equals(swept.get()) && wanted.test(it))
        .map(it -> sweeps.get(it.program()))
        .toList();
  }

  /** Returns the program that ended the sweeps by hanging. */
  Optional<ProgramSweep> hung() {
    return sweeps.values().stream().filter(ProgramSweep::hangs).reduce((earlier, later) -> later);
  }

  /** Returns the seed that shows most: the first with which a program that counts failed. */
  Optional<Long> tellingSeed() {
    return firstSeed(Verdict.INVALID)
        .or(() -> firstSeed(Verdict.UNKNOWN))
        .or(() -> hung().map(it -> it.runs().getLast().seed()));
  }

  private Optional<Long> firstSeed(Verdict verdict) {
    return sweeps(Entry::counts).stream()
        .flatMap(it -> it.first(verdict).stream())
        .map(SeedResult::seed)
        .min(Long::compare);
  }

  /**
   * Returns the sweeps that count, and that failed a seed or were cut short. Leaves out a program
   * that fails as intended, because its own run already decides the status.
   */
  List<ProgramSweep> troubled() {
    return sweeps(it -> it.counts() && !failsAsIntended(it)).stream()
        .filter(it -> it.first(Verdict.INVALID).isPresent() || it.whyCutShort().isPresent())
        .toList();
  }

  private boolean failsAsIntended(Entry entry) {
    List<Row> own = rows(entry::equals);
    return own.stream().anyMatch(new Lesson(entry.program(), own)::failsAsIntended);
  }
}
