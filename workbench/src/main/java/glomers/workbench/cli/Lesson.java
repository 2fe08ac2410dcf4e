package glomers.workbench.cli;

import glomers.workbench.checker.Verdict;
import glomers.workbench.page.ComparedProgram;
import glomers.workbench.program.OurProgram;
import glomers.workbench.report.ComparisonTable;
import glomers.workbench.report.ComparisonTable.Row;
import glomers.workbench.run.TargetsResult.Status;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.text.Lines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What the rows of one program in a comparison show: its idea, and what it passes. Immutable. */
record Lesson(ComparedProgram program, List<Row> rows) {
  /** The longest idea, in characters. */
  private static final int IDEA_WIDTH = 32;

  /** Targets are judged without faults, but their challenges also ask to survive partitions. */
  private static final String MEETS = "meets%s targets";

  /** A line for each program, and then the failures that do not count. */
  static String text(List<Lesson> lessons) {
    List<String> lines = new ArrayList<>();
    lines.add(
        lessons.stream().allMatch(lesson -> lesson.program.isOurs())
            ? "Each of our programs, or parts, is written for one challenge, not for the next:"
            : "What each program passes:");
    int width = ComparisonTable.nameWidth(lessons.stream().map(Lesson::label));
    lessons.forEach(lesson -> lines.add(lesson.line(width)));
    lessons.forEach(lesson -> lesson.uncounted().map(Lines::wrapped).ifPresent(lines::add));
    return String.join("\n", lines) + "\n";
  }

  /** The program's line, with this much room for its label. */
  String line(int width) {
    Map<String, String> names = new LinkedHashMap<>(); // of the scenarios, by result
    // A single scenario is not named, because flags may have changed the challenge's settings.
    for (Row row : rows.stream().filter(this::isWorthTelling).toList()) {
      names.merge(
          result(row) + findings(row),
          rows.size() == 1 ? "" : " " + row.settings(),
          String::concat);
    }
    List<String> results = names.keySet().stream().map(it -> it.formatted(names.get(it))).toList();
    String idea = program.ours().map(OurProgram::idea).orElse("your program");
    String others = String.join(" ", excused(verdict -> verdict != Verdict.VALID));
    return ("%-" + (width + 1 + IDEA_WIDTH) + "s %s%s")
        .formatted(
            ("%-" + width + "s %s").formatted(label(), idea),
            results.isEmpty() ? "did not run" : String.join("; ", results),
            others.isEmpty() ? "" : "; not written for " + others);
  }

  /** Why the verdict leaves out runs that a project fails, and how to make them count. */
  Optional<String> uncounted() {
    List<String> failed = excused(verdict -> verdict == Verdict.INVALID);
    String all = String.join(", ", failed).replaceFirst(", (\\w+)$", " and $1");
    String text =
        "%s fails %s, which the verdict leaves out because its pom.xml names %s."
            + " To judge it in %s, add --challenge %4$s.";
    return failed.stream().findFirst().map(id -> text.formatted(label(), all, solves().id(), id));
  }

  /** The scenarios that a user's program is not written for, and where it has such a verdict. */
  private List<String> excused(Predicate<Verdict> verdict) {
    return rows.stream()
        .filter(row -> !program.isOurs() && verdict.test(row.outcome().verdict()))
        .map(Row::settings)
        .filter(program.notWrittenFor()::contains)
        .toList();
  }

  private String label() {
    return program.system().label();
  }

  /** Met targets say little about a program that fails 3c, and would make its line too long. */
  private boolean isWorthTelling(Row row) {
    return !(result(row) + findings(row)).equals(MEETS)
        || rows.stream()
            .filter(other -> other.outcome().verdict() == Verdict.INVALID)
            .noneMatch(other -> other.settings().equals(Challenge.C3C.id()));
  }

  private String result(Row row) {
    Status targets = row.outcome().targets().map(it -> it.status()).orElse(Status.NOT_JUDGED);
    if (row.outcome().verdict() == Verdict.INVALID) {
      return program.isOurs() && rows.stream().noneMatch(this::isSurprise)
          ? "fails%s as intended"
          : "fails%s";
    }
    if (row.outcome().verdict() == Verdict.UNKNOWN || targets == Status.IN_DOUBT) {
      return "undecided%s";
    }
    if (targets == Status.NOT_JUDGED) {
      return row.outcome().targets().isEmpty() ? "passes%s" : "valid%s, but targets not judged";
    }
    return targets == Status.MET ? MEETS : "misses%s targets";
  }

  private static String findings(Row row) {
    List<String> kinds = row.strictFindings();
    return kinds.isEmpty() ? "" : " with " + String.join(", ", kinds);
  }

  private boolean isSurprise(Row row) {
    return row.outcome().verdict() == Verdict.INVALID && solves().covers(row.outcome().scenario());
  }

  private Challenge solves() {
    return program.challenge().orElseThrow();
  }
}
