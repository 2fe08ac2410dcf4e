package glomers.workbench.play;

import static glomers.workbench.finding.Phrases.count;

import glomers.workbench.checker.Verdict;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The result of an exploration as text and as JSON. */
public final class ExplorationText {
  private ExplorationText() {}

  /** Says why a program makes the search slow, if a static field is the reason. */
  public static Optional<String> slowness(SystemUnderTest system) {
    String text =
        "The static field %s can change, so each node needs its own copy of the classes, and the search takes several times as long.";
    return system
        .inProcess()
        .filter(LoadedProgram.class::isInstance)
        .flatMap(it -> ((LoadedProgram) it).mutableStatic())
        .map(text::formatted);
  }

  /** Says what a search has covered, and why that proves less than it should. */
  public static List<Row> coverage(ExplorationResult explored) {
    List<Row> rows = new ArrayList<>();
    String states = "The search reached " + count(explored.states(), "different state") + ".";
    if (explored.covered() > 0) {
      rows.add(
          new Row(
              "covered",
              ("No game of up to %s wins, of those that choose among the two oldest messages of each link,"
                      + " and wait long only while a link is cut. %s")
                  .formatted(count(explored.covered(), "move"), states)));
    }
    if (explored.shortened() > 0 && explored.verdict() != Verdict.INVALID) {
      rows.add(
          new Row(
              "ended early",
              "In %s of them, all reads were right after %s timers or more, so the search skipped the rest of the two minutes."
                  .formatted(explored.shortened(), ExplorationResult.FIRST_LOOK)));
    }
    if (explored.unjudged() > 0) {
      rows.add(new Row("not judged", count(explored.unjudged(), "game")));
    }
    if (!explored.unfinished().isEmpty()) {
      rows.add(new Row("unfinished", explored.unfinished()));
    }
    return rows;
  }

  /** Returns the map for JSON. */
  public static Map<String, Object> json(Exploration exploration, ExplorationResult explored) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("valid?", explored.verdict().toJson());
    map.put("bound", exploration.toString());
    map.put("covered", explored.covered());
    map.put("states", explored.states());
    map.put("shortened", explored.shortened());
    map.put("unjudged", explored.unjudged());
    if (!explored.unfinished().isEmpty()) {
      map.put("unfinished", explored.unfinished());
    }
    explored
        .counterexample()
        .map(game -> new TreeMap<>(Map.of("problem", game.problem(), "steps", game.steps())))
        .ifPresent(game -> map.put("counterexample", game));
    return map;
  }
}
