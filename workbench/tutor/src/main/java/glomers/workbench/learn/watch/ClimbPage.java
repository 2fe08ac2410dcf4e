package glomers.workbench.learn.watch;

import glomers.workbench.learn.Source;
import glomers.workbench.learn.SourceExcerpt;
import glomers.workbench.learn.steps.Ladder;
import glomers.workbench.learn.steps.Remark;
import glomers.workbench.learn.steps.StepReport;
import glomers.workbench.learn.steps.StepResult;
import glomers.workbench.page.LivePage;
import glomers.workbench.page.TraceData;
import glomers.workbench.program.SourceLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The web page that shows the result of each climb (one pass over the steps). The learner can keep
 * it open beside the editor, because it updates itself. {@code learn.js} documents the data format.
 * Not thread-safe.
 *
 * <p>New data is written as scripts beside the page, because a page that was opened as a file can
 * load scripts, but can't read other files.
 */
final class ClimbPage {
  private final Source source;
  private final Ladder ladder;
  private final LearnProgress progress;
  private final LivePage page;
  private Map<String, Object> shown;

  /** Prepares a page whose files will be written to {@code directory}. */
  ClimbPage(Source source, Ladder ladder, LearnProgress progress, Path directory) {
    this.source = source;
    this.ladder = ladder;
    this.progress = progress;
    page = new LivePage(directory, "learn.js");
    shown = data(List.of());
  }

  Path file() {
    return page.file();
  }

  /** Writes the initial page, which has no results yet, and returns its path. */
  Path begin() throws IOException {
    write(data(List.of()));
    return file();
  }

  /**
   * Shows that a climb is under way, which makes the rest of the page outdated.
   *
   * @param passed the number of steps passed or skipped so far
   */
  void showProgress(int passed) throws IOException {
    shown.put("climbing", passed);
    write(shown);
  }

  /** If a climb is under way, shows that it will never end. */
  void showAbandoned() throws IOException {
    if (shown.containsKey("climbing")) {
      shown.put("abandoned", true);
      write(shown);
    }
  }

  /** Shows why the program can't be run, for example its compiler errors. */
  void showBroken(List<String> lines) throws IOException {
    Map<String, Object> data = data(List.of());
    data.put("broken", lines);
    data.put("source", SourceExcerpt.of(lines, source.runningSources()));
    write(data);
  }

  /**
   * Shows the result of a climb that stopped because a step did not pass.
   *
   * @param run the data for displaying the failing run, if available
   */
  void showStopped(List<StepReport> reports, Optional<Map<String, Object>> run) throws IOException {
    Map<String, Object> data = data(reports);
    StepReport last = reports.getLast();
    data.put("task", last.guide().taskFor(source.file()));
    source.fileToEdit(last).ifPresent(file -> data.put("edit", file.toString()));
    if (last.result() instanceof StepResult.Failed failed) {
      last.step()
          .whyOptional(failed.failure())
          .ifPresent(sentence -> data.put("optional", sentence));
      List<Path> files = source.runningSources();
      data.put("source", SourceExcerpt.of(failed.failure(), files));
      // The excerpts show the lines that the text quotes, so the page omits the quotes.
      List<String> got = new ArrayList<>(failed.failure().got().text().lines().toList());
      got.removeAll(SourceLines.read(files).quote(failed.failure().got().locations()));
      data.put("got", String.join("\n", got));
      failed
          .failure()
          .trace()
          .filter(any -> run.isEmpty())
          .ifPresent(trace -> data.put("trace", TraceData.of(trace)));
    }
    run.ifPresent(shown -> data.put("run", shown));
    write(data);
  }

  /** Shows that all steps passed, and what to do next. */
  void showSolved(List<StepReport> reports, List<String> next) throws IOException {
    Map<String, Object> data = data(reports);
    data.put("next", next);
    write(data);
  }

  /** Adds the program's costs, leaving the rest of the page unchanged. */
  void showCosts(Costs.Table costs) throws IOException {
    shown.put("costs", costs);
    write(shown);
  }

  /** Links to the page of the project that the learner has gone on to. */
  void showSuccessor(ClimbPage next) throws IOException {
    String address = next.begin().toAbsolutePath().toUri().toString();
    shown.put("successor", Map.of("name", next.source.name(), "address", address));
    write(shown);
  }

  /** Adds a remark about a failed edge case, leaving the rest of the page unchanged. */
  void showRemark(Remark remark) throws IOException {
    shown.put("remark", remark);
    write(shown);
  }

  private Map<String, Object> data(List<StepReport> reports) {
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("format", 1);
    data.put("name", source.name());
    data.put("challenge", ladder.challenge().id());
    data.put("climbs", progress.saves());
    data.put("steps", LadderJson.steps(source, ladder, reports));
    return data;
  }

  private void write(Map<String, Object> data) throws IOException {
    shown = data;
    page.write(source.name(), data);
  }
}
