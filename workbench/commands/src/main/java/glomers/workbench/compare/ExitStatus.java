package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonRuns.Entry;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.finding.Phrases;
import glomers.workbench.report.ProgramSweep;
import glomers.workbench.run.SeedResult;
import glomers.workbench.scenario.Challenge;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides the exit status of {@code compare}: which runs count, and their overall verdict.
 * Immutable.
 *
 * @param text says which runs the verdict covers, and how many of them were valid
 */
record ExitStatus(Verdict verdict, String text) {

  /**
   * Whether a run counts in a comparison with one seed. Those of the user's own programs count, or
   * else those of the named ones, or else each part in its own challenge, or all in a chosen
   * scenario.
   */
  static boolean counts(Entry entry, Lineup lineup, boolean isOneScenario) {
    return lineup.judged().isEmpty()
        ? isOneScenario || entry.isAtHome()
        : lineup.judged().contains(entry.program()) && entry.counts();
  }

  /**
   * Judges a comparison with one seed by the runs that count, except those that a lesson excuses.
   *
   * @param about names these runs
   * @param namesSeed whether other seeds ran, too, which the count leaves out
   */
  static ExitStatus ofOneSeed(
      String about, List<Row> counted, List<Lesson> lessons, boolean namesSeed) {
    List<Row> rows = new ArrayList<>(counted);
    rows.removeAll(lessons.stream().flatMap(Lesson::excused).toList());
    Stream<Verdict> verdicts = rows.stream().map(row -> row.outcome().verdict());
    return new ExitStatus(
        verdicts.reduce(Verdict.VALID, Verdict::and), text(about, rows, namesSeed));
  }

  /** Counts the seeds of the costs instead, if their scenario is the only one. */
  ExitStatus countingSeeds(String about, List<ProgramSweep> counted) {
    Stream<ProgramSweep> failed = counted.stream().filter(it -> it.summary().failures() > 0);
    return new ExitStatus(verdict, text(about, counted) + notValid(failed.map(ProgramSweep::name)));
  }

  /** Words the verdict on our parts in their own challenges. */
  ExitStatus ofParts() {
    return verdict == Verdict.VALID
        ? new ExitStatus(verdict, "Each program passes the challenge that it is written for.")
        : this;
  }

  /** Adds programs that count, and that failed a seed of the costs, or could not run all seeds. */
  ExitStatus withFailures(String challenge, List<ProgramSweep> failed) {
    Verdict all = verdict;
    List<String> sentences = new ArrayList<>(verdict == Verdict.VALID ? List.of() : List.of(text));
    for (ProgramSweep program : failed) {
      Optional<Long> seed = program.first(Verdict.INVALID).map(SeedResult::seed);
      all = all.and(seed.isPresent() ? Verdict.INVALID : Verdict.UNKNOWN);
      String what =
          seed.map(it -> "fails challenge " + challenge + " with seed " + it)
              .orElse("has no verdict in challenge " + challenge + ", because the memory ran out");
      sentences.add("The program " + program.name() + " " + what);
    }
    return new ExitStatus(all, String.join(". ", sentences) + ".");
  }

  /** Returns the programs that decide the exit status of {@code --seeds}. There is at least one. */
  static List<ComparedProgram> countedInSweep(Lineup lineup, boolean isOneScenario) {
    List<ComparedProgram> judged = lineup.judged().isEmpty() ? lineup.all() : lineup.judged();
    Function<ComparedProgram, Challenge> challenge = it -> it.challenge().orElse(Challenge.DEFAULT);
    Challenge latest = judged.stream().map(challenge).max(Challenge::compareTo).orElseThrow();
    Challenge swept = lineup.judged().isEmpty() ? Challenge.DEFAULT : latest;
    return judged.stream().filter(it -> isOneScenario || challenge.apply(it) == swept).toList();
  }

  /**
   * Judges a comparison with many seeds.
   *
   * @param isAll whether all programs count
   * @param hung the program that ended the sweep by hanging. Even if it does not count, the others
   *     have then not passed
   */
  static ExitStatus ofSweep(List<ProgramSweep> counted, boolean isAll, Optional<String> hung) {
    Verdict atBest = hung.isPresent() ? Verdict.UNKNOWN : Verdict.VALID;
    String names = counted.stream().map(ProgramSweep::name).collect(Collectors.joining(", "));
    String end = hung.map(name -> " (stopped early because " + name + " hangs)").orElse("");
    return new ExitStatus(
        counted.stream().map(it -> it.summary().verdict()).reduce(atBest, Verdict::and),
        text(isAll ? "all programs" : names, counted) + end);
  }

  private static String notValid(Stream<String> names) {
    String all = names.collect(Collectors.joining(", "));
    return all.isEmpty() ? "" : " (not valid: " + all + ")";
  }

  /** One line: the rows that decide, and those of them that are not valid. */
  private static String text(String about, List<Row> rows, boolean namesSeed) {
    List<Row> others =
        rows.stream().filter(row -> row.outcome().verdict() != Verdict.VALID).toList();
    boolean oneScenario = rows.stream().map(Row::settings).distinct().count() <= 1;
    Stream<String> names =
        others.stream()
            .map(row ->
                oneScenario ? row.name() : row.name() + " in " + Lesson.column("", row.settings()));
    String seed = namesSeed ? " with seed " + rows.get(0).outcome().scenario().seed() : "";
    return text(about, rows.size(), others.size()) + seed + notValid(names);
  }

  private static String text(String about, List<ProgramSweep> sweeps) {
    long runs = sweeps.stream().mapToLong(it -> it.summary().runs()).sum();
    return text(about, runs, sweeps.stream().mapToLong(it -> it.summary().failures()).sum());
  }

  private static String text(String about, long runs, long failures) {
    return "Verdict for %s: %s of %s valid"
        .formatted(about, runs - failures, Phrases.count(runs, "run"));
  }
}
