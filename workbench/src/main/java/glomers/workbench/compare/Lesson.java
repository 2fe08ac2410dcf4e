package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.compare.ComparisonTable.Row;
import glomers.workbench.program.OurProgram;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.TargetsResult.Status;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.text.Lines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Summarises one program's results in a comparison: the idea behind the program, and the scenarios
 * that it passes. Immutable.
 */
record Lesson(ComparedProgram program, List<Row> rows) {
  /** The width of the column that describes each program's idea, in characters. */
  private static final int IDEA_WIDTH = 32;

  /**
   * The result text for a run that meets its performance targets. It avoids the word "passes":
   * targets are measured on a healthy network, and passing also requires surviving partitions.
   */
  private static final String MEETS_TARGETS = "meets%s targets";

  private static final String EXCUSED =
      "%s has missing values in 3d, which the verdict leaves out because even correct gossip may be too slow"
          + " for 25 nodes. To judge it in 3d, add --challenge 3d.";

  /** Formats a summary line for each program, followed by any {@link #notes}. */
  static String text(List<Lesson> lessons) {
    List<String> lines = new ArrayList<>();
    lines.add(
        lessons.stream().allMatch(lesson -> lesson.program.isOurs())
            ? "Each of our programs, or parts, is written for one challenge, not for the next:"
            : "What each program passes:");
    int width = ComparisonTable.nameWidth(lessons.stream().map(Lesson::label));
    lessons.forEach(lesson -> lines.add(lesson.line(width)));
    lessons.forEach(lesson -> lesson.notes().map(Lines::wrapped).forEach(lines::add));
    return String.join("\n", lines) + "\n";
  }

  /** Formats the program's summary line, padding its label to {@code width} characters. */
  String line(int width) {
    Map<String, String> names = new LinkedHashMap<>(); // groups the scenario names by result
    // Omit a lone scenario's name, which would mislead if flags have changed its settings.
    for (Row row : rows.stream().filter(this::belongsInSummary).toList()) {
      names.merge(
          result(row) + findings(row),
          rows.size() == 1 ? "" : " " + row.settings(),
          String::concat);
    }
    List<String> results = names.keySet().stream().map(it -> it.formatted(names.get(it))).toList();
    String idea = program.ours().map(OurProgram::idea).orElse("your program");
    String others = String.join(" ", uncountedScenarios(verdict -> verdict != Verdict.VALID));
    return ("%-" + (width + 1 + IDEA_WIDTH) + "s %s%s")
        .formatted(
            ("%-" + width + "s %s").formatted(label(), idea),
            results.isEmpty() ? "did not run" : String.join("; ", results),
            others.isEmpty() ? "" : "; not written for " + others);
  }

  /** Returns the runs that don't count although the program's challenge covers their scenario. */
  Stream<Row> excused() {
    return rows.stream().filter(this::isExcused);
  }

  /**
   * Whether a run fails only because its final reads differ, in the default scenario for 3d, and
   * the program is not written for that.
   */
  private boolean isExcused(Row row) {
    return rows.size() > 1
        && row.settings().equals(Challenge.C3D.id())
        && program.challenge().flatMap(Challenge::targets).isEmpty()
        && row.outcome().failsOnlyByFinalReads();
  }

  /**
   * Returns notes on failures that the verdict leaves out, and on the first that Maelstrom would
   * miss.
   */
  Stream<String> notes() {
    List<Row> written =
        rows.stream().filter(row -> !program.notWrittenFor().contains(row.settings())).toList();
    Stream<String> excused =
        written.stream().filter(this::isExcused).map(row -> EXCUSED.formatted(label()));
    Stream<String> lucky =
        written.stream().filter(row -> !isExcused(row)).flatMap(this::checkersLuck).limit(1);
    return Stream.of(lucky, uncounted().stream(), excused).flatMap(notes -> notes);
  }

  private Stream<String> checkersLuck(Row row) {
    String run = label() + (rows.size() == 1 ? "" : " at " + row.settings());
    return VerdictText.checkersLuck(row.outcome(), run).stream();
  }

  /**
   * Returns a note if the user's program fails scenarios beyond its own challenge. The note
   * explains why these failures don't count towards the verdict, and how to make them count.
   */
  private Optional<String> uncounted() {
    List<String> failed = uncountedScenarios(verdict -> verdict == Verdict.INVALID);
    String all = String.join(", ", failed).replaceFirst(", (\\w+)$", " and $1");
    String text =
        "%s fails %s, which the verdict leaves out because its pom.xml names %s."
            + " To judge it in %s, add --challenge %4$s.";
    return failed.stream()
        .findFirst()
        .map(id -> text.formatted(label(), all, challenge().id(), id));
  }

  /** Returns the scenarios that the user's program need not pass, filtered by their verdict. */
  private List<String> uncountedScenarios(Predicate<Verdict> verdict) {
    return rows.stream()
        .filter(row -> !program.isOurs() && verdict.test(row.outcome().verdict()))
        .map(Row::settings)
        .filter(program.notWrittenFor()::contains)
        .toList();
  }

  private String label() {
    return program.system().label();
  }

  /**
   * Whether the summary line should mention this row. "Meets targets" is omitted for a program that
   * fails challenge 3c: its performance means little, and the line would be too long.
   */
  private boolean belongsInSummary(Row row) {
    return !(result(row) + findings(row)).equals(MEETS_TARGETS)
        || rows.stream()
            .filter(other -> other.outcome().verdict() == Verdict.INVALID)
            .noneMatch(other -> other.settings().equals(Challenge.C3C.id()));
  }

  private String result(Row row) {
    Status targets = row.outcome().targets().map(it -> it.status()).orElse(Status.NOT_JUDGED);
    if (row.outcome().verdict() == Verdict.INVALID) {
      return program.isOurs() && rows.stream().noneMatch(this::isUnexpectedFailure)
          ? "fails%s as intended"
          : "fails%s";
    }
    if (row.outcome().verdict() == Verdict.UNKNOWN || targets == Status.IN_DOUBT) {
      return "undecided%s";
    }
    if (targets == Status.NOT_JUDGED) {
      return row.outcome().targets().isEmpty() ? "passes%s" : "valid%s, but targets not judged";
    }
    return targets == Status.MET ? MEETS_TARGETS : "misses%s targets";
  }

  private static String findings(Row row) {
    List<String> kinds = row.outcome().strictFindings();
    return kinds.isEmpty() ? "" : " with " + String.join(", ", kinds);
  }

  private boolean isUnexpectedFailure(Row row) {
    return row.outcome().verdict() == Verdict.INVALID
        && challenge().covers(row.outcome().scenario());
  }

  private Challenge challenge() {
    return program.challenge().orElseThrow();
  }
}
