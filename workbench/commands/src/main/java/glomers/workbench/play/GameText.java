package glomers.workbench.play;

import glomers.workbench.console.UserException;
import glomers.workbench.game.Cause;
import glomers.workbench.game.Game;
import glomers.workbench.game.Move;
import glomers.workbench.game.Position;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Rules;
import glomers.workbench.text.Lines;
import java.util.ArrayList;
import java.util.List;

/** Plays one list of moves, and prints the game for a terminal. */
public final class GameText {
  private static final int MAX_IN_FLIGHT = 40;

  private GameText() {}

  /** Prints a puzzle's game, and returns the exit status. */
  public static int print(Puzzle puzzle, List<Move> moves) throws UserException {
    int number = Puzzle.ALL.indexOf(puzzle) + 1;
    say("Puzzle %s: %s (%s)".formatted(number, puzzle.title(), puzzle.program()));
    say("Goal: " + puzzle.goal() + "\n");
    Position position = print(Opponent.ours().get(puzzle.program()), puzzle.rules(), moves);
    puzzle.remark(position).map("\n"::concat).ifPresent(GameText::say);
    Puzzle.Ending ending = puzzle.ending();
    if (puzzle.isFinishedBy(position)) {
      say("\n" + ending.lesson() + ". " + ending.cause() + "\n\n" + ending.remedy());
      say("Chapter %s explains this, under \"%s\".".formatted(ending.chapter(), ending.section()));
    } else if (position.hasResult(Result.NOT_WON)) {
      say("\nHint: " + puzzle.hint());
    }
    return status(position);
  }

  /** Prints a free game, and returns the exit status. */
  public static int print(Opponent opponent, List<Move> moves) throws UserException {
    Position position = print(opponent, opponent.rules, moves);
    opponent.advice(position).map("\n"::concat).ifPresent(System.out::println);
    return status(position);
  }

  private static Position print(Opponent opponent, Rules rules, List<Move> moves)
      throws UserException {
    Opponent.Version version = opponent.latest();
    Game game = version.play(rules, moves);
    Position position = game.position();
    opponent.requireNotRefused(position);
    printRows(position);
    position.exceptions().forEach(exception -> say(exception + "\n"));
    position
        .verdict()
        .ifPresentOrElse(
            GameText::say, () -> say("The game goes on. Add the move end to see who has won."));
    Cause.of(game, version.watcher())
        .ifPresent(cause -> {
          String deciding = Move.join(cause.moves().stream().map(moves::get).toList());
          say(
              deciding.isEmpty()
                  ? "You win even without a move."
                  : "The moves that decided it: " + deciding);
          printEvents(cause);
        });
    return position;
  }

  /** Prints the events that explain a win. */
  public static void printEvents(Cause cause) {
    List<String> lines = new ArrayList<>();
    if (!cause.rows().isEmpty()) {
      lines.add("\nThe events that concern %s and %s:".formatted(cause.value(), cause.node()));
    }
    cause.rows().forEach(row -> addRow(row, lines));
    lines.forEach(System.out::println);
  }

  /** Prints what has happened, and the state of a game that goes on. */
  public static void printRows(Position position) {
    List<String> lines = new ArrayList<>();
    position.rows().forEach(row -> addRow(row, lines));
    lines.add("");
    if (position.verdict().isEmpty()) {
      addState(position, lines);
    }
    lines.forEach(System.out::println);
  }

  private static void addRow(Position.Row row, List<String> lines) {
    if (!row.move().isEmpty()) {
      lines.add(row.move());
    }
    lines.add(
        "%11s  %s".formatted(row.seconds().isEmpty() ? "" : row.seconds() + " s", row.title()));
    for (Position.Detail detail : row.details()) {
      lines.add(
          " ".repeat(15)
              + detail.text()
              + (detail.line().isKnown() ? " (" + detail.line() + ")" : ""));
    }
  }

  private static void addState(Position position, List<String> lines) {
    for (Position.Node node : position.nodes()) {
      lines.add(
          node.name()
              + node.read().map(read -> " has " + read).orElse(" does not answer a read yet"));
      node.fields().forEach(field -> lines.add("  " + field.name() + " = " + field.text()));
    }
    List<Position.InFlight> flight = position.flight();
    lines.add(flight.isEmpty() ? "No message is in flight." : "In flight:");
    flight.stream()
        .limit(MAX_IN_FLIGHT)
        .forEach(it -> lines.add("  %-8s %s".formatted(it.name(), it.text())));
    if (flight.size() > MAX_IN_FLIGHT) {
      lines.add("  and " + (flight.size() - MAX_IN_FLIGHT) + " more");
    }
  }

  private static int status(Position position) {
    return position.hasResult(Result.WON) ? 1 : position.hasResult(Result.NOT_JUDGED) ? 2 : 0;
  }

  private static void say(Position.Verdict verdict) {
    say(verdict.result().headline);
    verdict.sentences().forEach(GameText::say);
    verdict.caveats().forEach(GameText::say);
  }

  private static void say(String text) {
    System.out.println(Lines.wrapped(text));
  }
}
