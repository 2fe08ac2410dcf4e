package glomers.workbench.page;

import glomers.workbench.report.Judgement;
import glomers.workbench.report.ResultRows;
import glomers.workbench.run.Outcome;
import glomers.workbench.values.Recording;
import glomers.workbench.values.TracedRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The page of one run: {@code report.html} in its directory of the store. */
public final class RunPage {
  /** How many missing values, and how many stale ones, keep their messages in any case. */
  private static final int TELLING = 8;

  private static final int MAX_STORIES = 500;

  /** Limits the stories of a large run, because each takes a step per message and operation. */
  private static final long EXPLAINING_STEPS = 10_000_000;

  /** The version of the format of the data. */
  public static final int FORMAT = 1;

  private RunPage() {}

  /**
   * A link to a page in the same directory.
   *
   * @param file its name
   */
  public record Link(String file, String text) {}

  /** Writes the page of {@link #data}. */
  public static void write(Path file, Map<String, Object> data) throws IOException {
    HtmlPage.write(file, (String) data.get("title"), "report.js", data);
  }

  /**
   * What the page shows, as {@code run.js} describes it.
   *
   * @param title a description of the run
   * @param results the results map
   * @param links to pages about the same failure
   */
  public static Map<String, Object> data(
      String title, Recording recording, Map<String, Object> results, List<Link> links)
      throws IOException {
    Outcome outcome = recording.outcome();
    Optional<TracedRun> run = recording.traced();
    List<String> nodes = outcome.scenario().nodeIds();
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("format", FORMAT);
    data.put("title", title);
    data.put("opening", Opening.of(Judgement.of(outcome), recording.explanations()));
    data.put("lines", ResultRows.of(outcome));
    long affordable =
        EXPLAINING_STEPS / (1 + outcome.net().servers().sent() + outcome.history().size());
    data.put(
        "stories",
        RunData.stories(recording.explanations((int) Math.min(MAX_STORIES, affordable))));
    data.put("aborted", !outcome.completed());
    data.put("links", links);
    data.put("results", results);
    data.putAll(RunData.timeline(outcome, outcome.history()));
    data.put("values", ValueColumns.of(outcome.history(), run, nodes));
    data.put("traffic", RunData.traffic(recording.messages()));
    recording.stderr().ifPresent(stderr -> data.put("stderr", stderr));
    if (run.isPresent()) {
      Set<Long> telling = RunData.telling(outcome, TELLING);
      ShownMessages shown = new ShownMessages(run.get(), telling, true);
      boolean isWhole = run.get().messages().limit().isEmpty();
      data.put("messages", shown.toMap(outcome.net().servers().sent(), isWhole));
      if (!isWhole) {
        data.put("followed", RunData.micros(run.get().lastArrival()));
      }
    }
    return data;
  }
}
