package glomers.workbench.simulate;

import glomers.workbench.finding.Phrases;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import glomers.workbench.game.ExplorationResult.Counterexample;
import glomers.workbench.game.Move;
import glomers.workbench.game.Rules;
import glomers.workbench.play.GameText;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.ExplorationText;
import glomers.workbench.report.Results;
import glomers.workbench.report.Row;
import glomers.workbench.runner.Output;
import glomers.workbench.runner.Paint;
import glomers.workbench.runner.ProgressLine;
import glomers.workbench.runner.UsageException;
import glomers.workbench.text.Lines;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * {@code glomers simulate --exhaustive}: plays all short games against a program.
 *
 * @param flags the flags that repeat the search
 */
public record ExhaustiveRun(
    SystemUnderTest system, Exploration exploration, List<String> flags, Output output) {
  /** Searches, and prints the result. */
  public ExplorationResult run() {
    String bound = bound();
    output.say(Lines.wrapped(system.title() + ": playing " + bound));
    long begin = System.nanoTime();
    ExplorationResult explored = search();
    double seconds = (System.nanoTime() - begin) / 1e9;
    String repeat = RepeatCommand.of("simulate", system, flags);
    if (output.json()) {
      Map<String, Object> results = ExplorationText.json(explored, bound);
      explored.counterexample().ifPresent(game -> results.put("counterexample", json(game)));
      results.put("command", repeat);
      System.out.println(Results.json(results));
      return explored;
    }
    List<Row> rows = new ArrayList<>();
    explored.counterexample().ifPresent(game -> GameText.printRows(game.position()));
    explored.counterexample().ifPresent(game -> rows.addAll(describe(game)));
    rows.addAll(ExplorationText.coverage(explored));
    rows.add(new Row("took", String.format(Locale.ROOT, "%.1f s", seconds)));
    Paint paint = Paint.stdout();
    System.out.print(paint.block(Row.block(rows), explored.verdict(), List.of()));
    explored
        .counterexample()
        .ifPresent(game -> System.out.println(Row.exact("to play it", playCommand(game))));
    System.out.println(Row.repeating(repeat));
    System.out.println(paint.lastLine(explored.verdict()));
    return explored;
  }

  private String bound() {
    try {
      return ExplorationText.bound(exploration.rules(), exploration.bound());
    } catch (IllegalArgumentException e) {
      throw new UsageException(e.getMessage());
    }
  }

  private ExplorationResult search() {
    try (ProgressLine line = new ProgressLine(system.title() + " exhaustively:")) {
      return exploration
          .onProgress(
              (moves, percent, states) ->
                  line.show(
                      "%s%% of the games of %s, %s states"
                          .formatted(percent, Phrases.count(moves, "move"), states)))
          .run();
    }
  }

  private static List<Row> describe(Counterexample game) {
    List<Row> rows = new ArrayList<>();
    rows.add(new Row("game", Move.join(game.moves())));
    game.position().exceptions().forEach(text -> rows.add(new Row("exception", text)));
    rows.add(new Row(game.isWon() ? "fails" : "unclear", game.problem()));
    return rows;
  }

  private Map<String, Object> json(Counterexample game) {
    Map<String, Object> map = new LinkedHashMap<>();
    map.put("problem", game.problem());
    map.put("steps", game.steps());
    map.put("command", playCommand(game));
    return map;
  }

  private String playCommand(Counterexample game) {
    Rules rules = exploration.rules();
    List<String> words = new ArrayList<>();
    if (rules.nodes() != Rules.FREE.nodes()) {
      words.addAll(List.of("--node-count", Integer.toString(rules.nodes())));
    }
    if (rules.topology() != Rules.FREE.topology()) {
      words.addAll(List.of("--topology", rules.topology().toString()));
    }
    words.addAll(List.of("--moves", Move.join(game.moves())));
    return RepeatCommand.ofGame(system, words);
  }
}
