package glomers.workbench.simulate;

import glomers.workbench.console.Output;
import glomers.workbench.console.Paint;
import glomers.workbench.console.Programs;
import glomers.workbench.console.ProgressLine;
import glomers.workbench.game.Cause;
import glomers.workbench.game.Exploration;
import glomers.workbench.game.ExplorationResult;
import glomers.workbench.game.ExplorationResult.Counterexample;
import glomers.workbench.game.Game;
import glomers.workbench.game.Move;
import glomers.workbench.game.Rules;
import glomers.workbench.game.Setup;
import glomers.workbench.play.ExplorationText;
import glomers.workbench.play.GameText;
import glomers.workbench.program.RepeatCommand;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.report.Results;
import glomers.workbench.report.Row;
import glomers.workbench.text.Lines;
import glomers.workbench.trace.LineWatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * {@code glomers simulate --exhaustive}: plays all short games against a program.
 *
 * @param flags the flags that repeat the search
 */
public record ExhaustiveRun(
    SystemUnderTest system, Exploration exploration, List<String> flags, Output output) {
  /** Searches, and prints the result. */
  public ExplorationResult run() {
    output.say(Lines.wrapped(system.title() + ": playing " + exploration));
    ExplorationText.slowness(system).ifPresent(text -> output.say(new Row("slow", text)));
    long begin = System.nanoTime();
    ExplorationResult explored;
    List<String> named = new ArrayList<>();
    try (ProgressLine line = new ProgressLine(system.title() + " exhaustively:")) {
      exploration.onException(text -> {
        ProgressLine.erase();
        output.say(new Row("exception", text));
        named.add(text);
      });
      explored = exploration.onProgress(line::show).run();
    }
    Optional<String> play = explored.counterexample().map(this::playCommand);
    String repeat = RepeatCommand.of("simulate", system, flags);
    if (output.json()) {
      Map<String, Object> results = ExplorationText.json(exploration, explored);
      play.ifPresent(command -> results.put("play-command", command));
      named.forEach(text -> results.put("exception", text));
      results.put("command", repeat);
      System.out.println(Results.json(results));
    } else {
      print(explored, named, (System.nanoTime() - begin) / 1e9);
      play.ifPresent(command -> System.out.println(Row.exact("to play it", command)));
      System.out.println(Row.repeating(repeat));
      System.out.println(Paint.stdout().lastLine(explored.verdict()));
    }
    return explored;
  }

  /** Prints the result, without the exceptions that were named during the search. */
  private void print(ExplorationResult explored, List<String> named, double seconds) {
    List<Row> rows = new ArrayList<>();
    if (explored.counterexample().isPresent()) {
      Counterexample game = explored.counterexample().get();
      if (!game.isWon()) {
        GameText.printRows(game.position());
      }
      rows.add(new Row("game", Move.join(game.moves())));
      game.position().exceptions().stream()
          .filter(text -> !named.contains(text))
          .forEach(text -> rows.add(new Row("exception", text)));
      rows.add(new Row(game.isWon() ? "fails" : "unclear", game.problem()));
      System.out.print(Paint.stdout().block(Row.block(rows), explored.verdict(), List.of()));
      rows.clear();
      if (game.isWon()) {
        Setup setup = new Setup(Programs.inProcess(system), system.args(), exploration.rules());
        Game won = Game.play(setup, game.moves(), _ -> {});
        Cause.of(won, () -> LineWatcher.of(system)).ifPresent(GameText::printEvents);
        System.out.println();
      }
    }
    rows.addAll(ExplorationText.coverage(explored));
    rows.add(new Row("took", String.format(Locale.ROOT, "%.1f s", seconds)));
    System.out.print(Paint.stdout().block(Row.block(rows), explored.verdict(), List.of()));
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
