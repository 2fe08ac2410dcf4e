package glomers.workbench.page;

import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.SetFull.Fate;
import glomers.workbench.checker.SetFull.ValueFate;
import glomers.workbench.explain.Recording;
import glomers.workbench.explore.ExplorationResult;
import glomers.workbench.explore.ExplorationResult.Counterexample;
import glomers.workbench.history.Operation;
import glomers.workbench.report.ExplorationText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The page of a failing schedule that an exhaustive exploration found: that of a run, with steps in
 * the place of times.
 */
public final class CounterexamplePage {
  private CounterexamplePage() {}

  /**
   * Writes the page.
   *
   * @param title a description of the exploration
   * @param run the recording of its counterexample
   * @param results the results map
   */
  public static void write(
      Path file,
      String title,
      ExplorationResult explored,
      Recording run,
      Map<String, Object> results)
      throws IOException {
    Counterexample example = explored.counterexample().orElseThrow();
    String kind = example.certain() ? "counterexample" : "unclear";
    Map<String, Object> all = new LinkedHashMap<>(results);
    all.put("findings", List.of(Map.of("kind", kind, "message", example.problem())));
    all.put("explanations", List.of());
    List<String> steps = new ArrayList<>(example.steps());
    if (!example.end().isEmpty()) {
      steps.add("At the end, " + String.join(", ", example.end()));
    }
    List<Operation> history = run.outcome().history();
    List<ValueFate> fates =
        SetFull.fates(history).stream().map(fate -> atTheEnd(fate, history)).toList();
    Map<String, Object> data = RunPage.data(title, run, all, List.of());
    data.put("lines", RunData.lines(ExplorationText.summary(explored)));
    data.put("steps", steps);
    data.put("workloadEnd", steps.size());
    data.put(
        "values",
        ValueColumns.of(fates, fates.size(), run.traced(), run.outcome().scenario().nodeIds()));
    HtmlPage.write(file, title, "counterexample.js", data);
  }

  /** All nodes are read at once, so a value that one of them lacks is lost. */
  private static ValueFate atTheEnd(ValueFate fate, List<Operation> history) {
    boolean isLost =
        history.stream()
            .filter(Operation::isOkRead)
            .filter(read -> fate.known().orElse(read.time()) < read.time())
            .anyMatch(read -> !read.reading().contains(fate.value()));
    return isLost
        ? new ValueFate(fate.value(), Fate.LOST, fate.known(), fate.latencyMillis())
        : fate;
  }
}
