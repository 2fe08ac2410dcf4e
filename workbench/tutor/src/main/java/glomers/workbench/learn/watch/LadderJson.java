package glomers.workbench.learn.watch;

import glomers.workbench.finding.FindingKind;
import glomers.workbench.learn.Source;
import glomers.workbench.learn.Status;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Step;
import glomers.workbench.learn.steps.StepFailure;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.text.Lines;
import glomers.workbench.trace.Trace;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Describes a climb for programs, as one JSON object. */
public final class LadderJson {
  private static final String NOT_REACHED = "not reached";

  private LadderJson() {}

  /**
   * A climb.
   *
   * @param millis from the save to the verdict, in milliseconds
   */
  static Map<String, Object> of(
      Source source, Ladder ladder, List<StepReport> reports, long millis) {
    StepResult last = reports.getLast().result();
    Map<String, Object> climb = begin(source.name(), ladder, status(last), reason(last));
    source
        .tested()
        .ifPresent(path -> climb.put("program", path.toAbsolutePath().normalize().toString()));
    climb.put("passed", reports.stream().filter(StepReport::passed).count());
    climb.put("seeds", ladder.seeds() - reports.stream().mapToInt(StepReport::omittedSeeds).sum());
    climb.put("millis", millis);
    climb.put("steps", steps(source, ladder, reports));
    return climb;
  }

  /**
   * A program that could not climb.
   *
   * @param name the program's
   * @param reason why not, for people
   */
  public static Map<String, Object> of(String name, Ladder ladder, Status status, String reason) {
    Map<String, Object> climb = begin(name, ladder, status, reason);
    climb.put("passed", 0);
    climb.put("seeds", ladder.seeds());
    climb.put("millis", 0);
    climb.put("steps", ladder.steps().stream().map(step -> step(step, NOT_REACHED)).toList());
    return climb;
  }

  private static Map<String, Object> begin(
      String name, Ladder ladder, Status status, String reason) {
    Map<String, Object> climb = new LinkedHashMap<>();
    climb.put("name", name);
    climb.put("challenge", ladder.challenge().id());
    climb.put("status", status.toString());
    climb.put("reason", reason);
    return climb;
  }

  private static Status status(StepResult last) {
    return switch (last) {
      case StepResult.Failed(StepFailure failure) ->
          failure.cause() == FindingKind.OUT_OF_MEMORY ? Status.OUT_OF_MEMORY : Status.FAILED;
      case StepResult.Undecided it -> it.needsProcesses() ? Status.REFUSED : Status.TOO_BUSY;
      case StepResult.Passed _, StepResult.Skipped _ -> Status.PASSED;
    };
  }

  private static String reason(StepResult last) {
    return switch (last) {
      case StepResult.Failed(StepFailure failure) -> failure.got().text();
      case StepResult.Undecided undecided -> undecided.why();
      case StepResult.Passed _, StepResult.Skipped _ -> "";
    };
  }

  /** All steps of a ladder; those after the reports were not reached. */
  static List<Object> steps(Source source, Ladder ladder, List<StepReport> reports) {
    List<Object> steps = new ArrayList<>();
    for (int i = 0; i < ladder.steps().size(); i++) {
      steps.add(
          i < reports.size()
              ? step(reports.get(i), source)
              : step(ladder.steps().get(i), NOT_REACHED));
    }
    return steps;
  }

  private static Map<String, Object> step(StepReport report, Source source) {
    Map<String, Object> step = step(report.step(), word(report.result()));
    step.put("millis", report.millis());
    report.figures().ifPresent(figures -> step.put("figures", figures));
    if (!report.remarkTexts().isEmpty()) {
      step.put("remarks", report.remarkTexts());
    }
    if (report.result() instanceof StepResult.Failed failed) {
      StepFailure failure = failed.failure();
      step.put("kind", failure.kind().toString());
      step.put("due", failure.expected());
      step.put("came", failure.got().text());
      report.step().whyOptional(failure).ifPresent(sentence -> step.put("optional", sentence));
      step.put("counterexample", failure.counterexample());
      failure.trace().ifPresent(trace -> step.put("trace", trace.lines(Lines.TABLE_WIDTH)));
      failure.mark().ifPresent(mark -> step.put("marked", marked(mark)));
      step.put("seed", failure.seed());
      step.put("command", failure.command());
      failure.page().ifPresent(file -> step.put("page", file.toString()));
      if (failure.kind() == FindingKind.TARGETS_MISSED) { // too many messages are not replayed
        step.putIfAbsent("trace", List.of());
        step.putIfAbsent("page", "");
      }
      step.put("hints", Hints.of(report, source).texts());
    }
    return step;
  }

  private static Map<String, Object> step(Step step, String status) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("id", step.id());
    map.put("sentence", step.sentence());
    map.put("status", status);
    return map;
  }

  private static Map<String, Object> marked(Trace.Mark mark) {
    Map<String, Object> marked = new LinkedHashMap<>();
    marked.put("file", mark.file().toString());
    marked.put("line", mark.line());
    return marked;
  }

  private static String word(StepResult result) {
    return switch (result) {
      case StepResult.Passed _ -> "passes";
      case StepResult.Skipped _ -> "skipped";
      case StepResult.Failed _ -> "fails";
      case StepResult.Undecided _ -> "unknown";
    };
  }
}
