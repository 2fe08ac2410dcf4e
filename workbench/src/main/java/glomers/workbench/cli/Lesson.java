package glomers.workbench.cli;

import glomers.workbench.checker.Verdict;
import glomers.workbench.page.ComparedProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.ComparisonTable.Row;
import glomers.workbench.run.TargetsResult.Status;
import glomers.workbench.scenario.Challenge;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** What the rows of one program in a comparison show: its idea, and what it passes. Immutable. */
record Lesson(ComparedProgram program, List<Row> rows) {
  String line() {
    Map<String, String> names = new LinkedHashMap<>(); // of the scenarios, by result
    // A single scenario is not named, because flags may have changed the challenge's settings.
    for (Row row : rows) {
      names.merge(result(row), rows.size() == 1 ? "" : " " + row.settings(), String::concat);
    }
    List<String> results = names.keySet().stream().map(it -> it.formatted(names.get(it))).toList();
    SystemUnderTest system = program.system();
    String idea = program.isOurs() ? solves().idea(system.args()) : "your program";
    String others = String.join(" ", program.notWrittenFor());
    return "%-42s %s%s"
        .formatted(
            "%-9s %s".formatted(system.label(), idea),
            results.isEmpty() ? "did not run" : String.join("; ", results),
            others.isEmpty() ? "" : "; not written for " + others);
  }

  private String result(Row row) {
    Status targets = row.outcome().targets().map(it -> it.status()).orElse(Status.MET);
    if (row.outcome().verdict() == Verdict.INVALID) {
      return program.isOurs() && rows.stream().noneMatch(this::isSurprise)
          ? "fails%s as intended"
          : "fails%s";
    }
    if (row.outcome().verdict() == Verdict.UNKNOWN || targets == Status.IN_DOUBT) {
      return "undecided%s";
    }
    return targets == Status.MISSED ? "misses%s targets" : "passes%s";
  }

  private boolean isSurprise(Row row) {
    return row.outcome().verdict() == Verdict.INVALID && solves().covers(row.outcome().scenario());
  }

  private Challenge solves() {
    return program.challenge().orElseThrow();
  }
}
