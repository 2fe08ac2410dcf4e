package glomers.workbench.play;

import glomers.workbench.console.UserException;
import glomers.workbench.game.Cause;
import glomers.workbench.game.Game;
import glomers.workbench.game.Move;
import glomers.workbench.game.Position;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Setup;
import glomers.workbench.game.ShorterWin;
import glomers.workbench.guard.StandardStreams;
import glomers.workbench.text.Lines;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** Plays one list of moves, and prints the game for a terminal. Not thread-safe. */
public final class GameText {
  private static final int MAX_IN_FLIGHT = 40;

  private final PrintStream out = StandardStreams.stdout();
  private int printed; // how many of the game's rows

  private GameText() {}

  /**
   * Prints a puzzle's game, and returns the exit status.
   *
   * @param shrinks whether a win is followed by a shorter one
   */
  public static int print(Puzzle puzzle, List<Move> moves, boolean shrinks) throws UserException {
    int number = Puzzle.ALL.indexOf(puzzle) + 1;
    say("Puzzle %s: %s (%s)".formatted(number, puzzle.title(), puzzle.program()));
    say("Goal: " + puzzle.goal() + "\n");
    Opponent opponent = Opponent.ours().get(puzzle.program());
    Setup setup = opponent.latest().with(puzzle.rules());
    Position position = play(opponent, setup, moves, shrinks).position();
    Puzzle.Ending ending = puzzle.ending();
    if (puzzle.isFinishedBy(position)) {
      say("\n" + ending.lesson() + ". " + ending.cause() + "\n\n" + ending.remedy());
      say("Chapter %s explains this, under \"%s\".".formatted(ending.chapter(), ending.section()));
    } else if (position.hasResult(Result.NOT_WON)) {
      say("\nHint: " + puzzle.hint());
    }
    puzzle.remark(position).map("\n"::concat).ifPresent(GameText::say);
    if (puzzle.isFinishedBy(position) && number < Puzzle.ALL.size()) {
      System.out.println("The next puzzle: " + Puzzle.command(number + 1));
    }
    return status(position);
  }

  /** The same for a free game. */
  public static int print(Opponent opponent, List<Move> moves, boolean shrinks)
      throws UserException {
    Opponent.Version version = opponent.latest();
    Game game = play(opponent, version.with(opponent.rules), moves, shrinks);
    Cause.of(game, version.watcher()).ifPresent(GameText::printEvents);
    opponent.advice(game).map("\n"::concat).ifPresent(System.out::println);
    return status(game.position());
  }

  /** Prints a game up to its verdict, and on request a shorter win. Returns the last of them. */
  private static Game play(Opponent opponent, Setup setup, List<Move> moves, boolean shrinks)
      throws UserException {
    GameText text = new GameText();
    Game game = Game.play(setup, moves, text::printNew);
    Position position = game.position();
    opponent.requireNotRefused(position);
    text.printRest(position);
    position.exceptions().forEach(exception -> say(exception + "\n"));
    position
        .verdict()
        .ifPresentOrElse(
            GameText::say, () -> say("The game goes on. Add the move end to see who has won."));
    if (!shrinks || !position.hasResult(Result.WON)) {
      return game;
    }
    Optional<List<Move>> fewer = new ShorterWin(game).find();
    say(
        fewer
            .map(it -> "\nA shorter game also wins: " + Move.join(it) + "\n")
            .orElse("\nThe workbench found no move to leave out."));
    return fewer.isPresent() ? play(opponent, setup, fewer.get(), false) : game;
  }

  /** Prints the events that explain a win. */
  public static void printEvents(Cause cause) {
    cause.tries().ifPresent(GameText::say);
    if (!cause.rows().isEmpty()) {
      System.out.println(
          "\nThe events that concern %s and %s:".formatted(cause.value(), cause.node()));
    }
    new GameText().printNew(cause.rows());
  }

  /** Prints what has happened, and the state of a game that goes on. */
  public static void printRows(Position position) {
    new GameText().printRest(position);
  }

  private void printRest(Position position) {
    printNew(position.rows());
    System.out.println();
    if (position.verdict().isEmpty()) {
      printState(position);
    }
  }

  private void printNew(List<Position.Row> rows) {
    rows.stream().skip(printed).forEach(this::printRow);
    printed = rows.size();
  }

  private void printRow(Position.Row row) {
    if (!row.move().isEmpty()) {
      out.println(row.move());
    }
    String time = row.seconds().isEmpty() ? "" : row.seconds() + " s";
    out.println("%11s  %s".formatted(time, row.title()));
    for (Position.Detail detail : row.details()) {
      String line = detail.line().isKnown() ? " (" + detail.line() + ")" : "";
      out.println(" ".repeat(15) + detail.text() + line);
    }
  }

  private static void printState(Position position) {
    for (Position.Node node : position.nodes()) {
      String read = node.read().map(it -> " has " + it).orElse(" does not answer a read yet");
      System.out.println(node.name() + read);
      node.fields().forEach(it -> System.out.println("  " + it.name() + " = " + it.text()));
    }
    List<Position.InFlight> flight = position.flight();
    System.out.println(flight.isEmpty() ? "No message is in flight." : "In flight:");
    flight.stream()
        .limit(MAX_IN_FLIGHT)
        .forEach(it -> System.out.println("  %-8s %s".formatted(it.name(), it.text())));
    if (flight.size() > MAX_IN_FLIGHT) {
      System.out.println("  and " + (flight.size() - MAX_IN_FLIGHT) + " more");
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
