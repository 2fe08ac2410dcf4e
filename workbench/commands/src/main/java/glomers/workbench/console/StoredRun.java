package glomers.workbench.console;

import glomers.workbench.checker.Verdict;
import glomers.workbench.finding.Finding;
import glomers.workbench.page.RunPage;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Results;
import glomers.workbench.report.Row;
import glomers.workbench.report.ScenarioText;
import glomers.workbench.report.Store;
import glomers.workbench.report.VerdictText;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.text.FileError;
import glomers.workbench.text.Lines;
import glomers.workbench.values.Explanation;
import glomers.workbench.values.Recording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A finished test whose records are in the store. Immutable.
 *
 * @param explanations the explanations of lost and stale values
 * @param results the results map
 * @param page the page that shows it, if there is one
 */
public record StoredRun(
    SystemUnderTest system,
    Recording recording,
    List<Explanation> explanations,
    Map<String, Object> results,
    Store store,
    Optional<Path> page) {

  /**
   * Explains a run, and writes the results, the picture and the page next to the history and the
   * messages, which are in the store already.
   *
   * @param measured further results
   */
  public static StoredRun write(
      SystemUnderTest system,
      Recording recording,
      Map<String, Object> measured,
      String command,
      Store store,
      Output output,
      PictureRequest picture)
      throws IOException {
    Outcome outcome = recording.outcome();
    Map<String, Object> results;
    try (ProgressLine line = new ProgressLine(system.title())) {
      line.follow(() -> "explaining");
      try {
        recording.traced();
      } catch (IOException e) { // the verdict needs no explanation, and the results may still fit
        System.err.println(
            Lines.wrapped(
                "warning: the run's messages are not explained because " + FileError.text(e)));
      }
      results = Results.of(outcome, recording.explanations(), command);
      results.putAll(measured);
      store.writeResults(results);
      picture.draw(recording, store, title(system, outcome.scenario()));
    }
    Optional<Path> page = output.wantsPage() ? Optional.of(store.report()) : Optional.empty();
    StoredRun stored =
        new StoredRun(system, recording, recording.explanations(), results, store, page);
    stored.writePage();
    if (!outcome.stopped()) {
      store.makeLatest();
    }
    return stored;
  }

  /** Writes its page, if it has one, with links to other pages. */
  public void writePage(RunPage.Link... links) throws IOException {
    if (page.isPresent()) {
      String title = title(system, recording.outcome().scenario());
      try (ProgressLine line = new ProgressLine(system.title())) {
        line.follow(() -> "writing the page");
        RunPage.write(page.get(), RunPage.data(title, recording, results, List.of(links)));
      }
    }
  }

  /**
   * Prints the results, as text or as JSON.
   *
   * @param brief whether to shorten the text, unless the run was stopped
   * @param more further lines of the full text
   * @param next the lines with the command to run next, if there is one
   */
  public void print(Output output, boolean brief, String more, String next) {
    if (output.json()) {
      System.out.println(Results.json(results));
      return;
    }
    Outcome outcome = recording.outcome();
    Verdict verdict = outcome.verdict();
    Paint paint = Paint.stdout();
    List<String> found = outcome.findings().stream().map(Finding::kind).toList();
    if (brief && !outcome.stopped()) {
      System.out.print(paint.block(VerdictText.brief(outcome, explanations), verdict, found));
    } else {
      System.out.print(paint.block(VerdictText.block(outcome, explanations), verdict, found));
      System.out.print(more + NodeLogsText.line(store.directory().resolve("node-logs")));
      System.out.println(Row.exact("stored in", store.directory()));
      page.ifPresent(file -> System.out.println(Row.exact("report", file)));
      boolean passes = verdict.and(outcome.targetsVerdict()) == Verdict.VALID;
      System.out.print(passes || outcome.stopped() ? "" : next);
    }
    System.out.println(
        outcome.stopped() ? paint.stopped() : paint.lastLine(verdict, outcome.targetsVerdict()));
  }

  /** A test in a line. */
  public static String title(SystemUnderTest system, Scenario scenario) {
    return settings(system, scenario) + ", seed " + scenario.seed();
  }

  /** The same without the seed. */
  public static String settings(SystemUnderTest system, Scenario scenario) {
    return system.title() + ": " + ScenarioText.settings(scenario);
  }
}
