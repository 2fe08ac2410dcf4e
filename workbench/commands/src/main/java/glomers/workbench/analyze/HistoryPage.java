package glomers.workbench.analyze;

import glomers.workbench.analyze.maelstrom.Partitions;
import glomers.workbench.history.Failures;
import glomers.workbench.history.Operation;
import glomers.workbench.page.Opening;
import glomers.workbench.page.RunData;
import glomers.workbench.page.RunPage;
import glomers.workbench.page.ValueColumns;
import glomers.workbench.report.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The page of a history alone, such as one of a real Maelstrom: without messages, and without the
 * names of the nodes.
 */
final class HistoryPage {
  private HistoryPage() {}

  /**
   * Writes the page.
   *
   * @param title where the history comes from
   * @param results the results map
   */
  static void write(
      Path file,
      String title,
      Opening opening,
      AnalyzedRun run,
      List<Row> rows,
      Map<String, Object> results)
      throws IOException {
    List<Operation> history = run.history();
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("format", RunPage.FORMAT);
    data.put("title", title);
    data.put("opening", opening);
    data.put("lines", rows);
    data.put("stories", RunData.stories(run.explanations()));
    data.put("results", results);
    data.put("nodes", List.of());
    data.put("workloadEnd", 0);
    List<Map<String, Object>> faults = RunData.faults(Partitions.of(history, List.of()), List.of());
    faults.forEach(fault -> fault.remove("affected")); // only the messages show that
    data.put("faults", faults);
    Failures failures = Failures.withoutCrashes(process -> "");
    data.put("operations", RunData.operations(history, List.of(), failures));
    data.put("values", ValueColumns.of(history, Optional.empty(), List.of()));
    RunPage.write(file, data);
  }
}
