package glomers.workbench.report;

import static glomers.workbench.finding.Phrases.count;

import glomers.workbench.explore.Bound;
import glomers.workbench.explore.ExplorationResult;
import glomers.workbench.explore.ExplorationResult.Counterexample;
import glomers.workbench.text.Line;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The result of an exploration as text and as JSON. */
public final class ExplorationText {
  /** Counts of schedules are floating-point numbers, which are exact up to this limit. */
  private static final BigInteger EXACT = BigInteger.ONE.shiftLeft(53);

  private static final String INDENT = " ".repeat(8);

  private ExplorationText() {}

  /** The bound, in a few sentences. */
  public static String bound(Bound bound) {
    boolean timersWait = bound.timers() > 0 && !bound.earlyTimers();
    return "exploring every order of events on %s, with at most %s, %s and %s. %sMessages %s"
        .formatted(
            count(bound.nodes(), "node"),
            count(bound.values(), "value"),
            count(bound.cuts(), "partition"),
            count(bound.timers(), "timer"),
            timersWait ? "Timers wait until no message is in flight. " : "",
            bound.overtaking() ? "may overtake each other" : "on a link stay in order");
  }

  /** The block of text, without the last line. */
  public static String block(ExplorationResult explored) {
    List<String> lines = new ArrayList<>();
    summary(explored).forEach(said -> lines.add(said.toString()));
    explored.counterexample().ifPresent(example -> describe(example, lines));
    return String.join("\n", lines) + "\n";
  }

  /** How much was explored: the block's first lines. */
  public static List<Row> summary(ExplorationResult explored) {
    String rounded = explored.schedules().compareTo(EXACT) > 0 ? "about " : "";
    List<Row> lines = new ArrayList<>();
    lines.add(
        new Row(
            "schedules",
            rounded + explored.schedules() + ", all covered by " + count(explored.runs(), "run")));
    lines.add(
        new Row(
            "states",
            explored.states() + " distinct, " + count(explored.merged(), "repeat visit")));
    lines.add(new Row("deepest", count(explored.deepest(), "step") + ", not counting partitions"));
    if (!explored.unfinished().isEmpty()) {
      lines.add(new Row("unfinished", explored.unfinished()));
    }
    return lines;
  }

  /** The map for JSON. */
  public static Map<String, Object> json(ExplorationResult explored, String command) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("valid?", explored.verdict().toJson());
    map.put("bound", bound(explored.bound()));
    map.put("schedules", explored.schedules());
    map.put("runs", explored.runs());
    map.put("states", explored.states());
    map.put("merged", explored.merged());
    map.put("deepest", explored.deepest());
    map.put("outcomes", List.copyOf(explored.outcomes()));
    if (!explored.unfinished().isEmpty()) {
      map.put("unfinished", explored.unfinished());
    }
    explored
        .counterexample()
        .ifPresent(
            example -> {
              Map<String, Object> counterexample = new LinkedHashMap<>();
              counterexample.put("problem", example.problem());
              counterexample.put("steps", example.steps());
              counterexample.put("end", example.end());
              map.put("counterexample", counterexample);
            });
    map.put("command", command);
    return map;
  }

  private static void describe(Counterexample example, List<String> lines) {
    lines.add(new Row(example.certain() ? "fails" : "unclear", example.problem() + ":").toString());
    int number = 0;
    for (String step : example.steps()) {
      number++;
      lines.add(new Line(String.format("    %2s. ", number), step).wrapped());
    }
    if (!example.end().isEmpty()) {
      lines.add(
          new Line(INDENT, "At the end, " + String.join(", ", example.end()) + ".").wrapped());
    }
  }
}
