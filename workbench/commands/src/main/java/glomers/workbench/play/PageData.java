package glomers.workbench.play;

import glomers.workbench.console.UserException;
import glomers.workbench.game.Cause;
import glomers.workbench.game.Game;
import glomers.workbench.game.Move;
import glomers.workbench.game.Position;
import glomers.workbench.game.Rules;
import glomers.workbench.game.ShorterWin;
import glomers.workbench.program.RepeatCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers the page's question: what is the position after these moves? {@code types.js} describes
 * the answer. A request can only choose among the opponents in here. Thread-safe.
 */
final class PageData {
  private final Optional<Opponent> own;
  private final Map<String, Opponent> ours = Opponent.ours();

  /** Creates the data of a page that offers a free game against {@code own}, and the puzzles. */
  PageData(Optional<Opponent> own) {
    this.own = own;
  }

  /**
   * Plays the game that an address describes. What is wrong in it is left out, and reported.
   *
   * @param query the address's parameters: {@code puzzle}, {@code moves} and {@code against}. With
   *     {@code shrink}, the answer is only the moves of a shorter win, if one is found
   * @throws UserException if one of our programs is missing or broken
   */
  Map<String, Object> of(Map<String, String> query) throws UserException {
    List<String> errors = new ArrayList<>();
    int number = puzzleNumber(query.get("puzzle"), errors);
    Optional<Puzzle> puzzle =
        number == 0 ? Optional.empty() : Optional.of(Puzzle.ALL.get(number - 1));
    List<Move> moves = new ArrayList<>();
    for (String piece : Move.split(query.getOrDefault("moves", ""))) {
      Move.parse(piece).ifPresentOrElse(moves::add, () -> errors.add(Move.unknown(piece) + "."));
    }
    Opponent first = puzzle.map(it -> ours.get(it.program())).or(() -> own).orElseThrow();
    Rules rules = puzzle.map(Puzzle::rules).orElse(first.rules);
    Opponent.Version version = first.latest();
    if (query.containsKey("shrink")) {
      List<Move> fewer = new ShorterWin(version.with(rules), moves).find().orElse(List.of());
      return Map.of("moves", fewer.stream().map(Move::toString).toList());
    }
    Game played = version.play(rules, moves);
    Position position = played.position();
    boolean isFinished = puzzle.filter(it -> it.isFinishedBy(position)).isPresent();
    List<Object> games = new ArrayList<>(List.of(game(first, version, position)));
    String against = query.getOrDefault("against", isFinished ? puzzle.get().cure() : "");
    if (ours.containsKey(against) && position.verdict().isPresent()) {
      Opponent second = ours.get(against);
      Opponent.Version latest = second.latest();
      games.add(game(second, latest, latest.play(rules, moves).position()));
    } else if (!against.isEmpty() && !ours.containsKey(against)) {
      errors.add("'" + against + "' is not one of the programs that this page offers.");
    }

    Map<String, Object> data = new LinkedHashMap<>();
    data.put("launcher", RepeatCommand.launcher());
    data.put("command", number == 0 ? first.command("play") : Puzzle.command(number));
    data.put("own", own.map(it -> it.name).orElse(""));
    data.put("titles", Puzzle.ALL.stream().map(Puzzle::title).toList());
    data.put("number", number);
    data.put("puzzle", puzzle);
    data.put("isFinished", isFinished);
    data.put("remark", number == 0 ? first.advice(played) : puzzle.get().remark(position));
    data.put("rules", rules);
    data.put("cause", Cause.of(played, version.watcher()));
    data.put("moves", moves.stream().map(Move::toString).toList());
    data.put("errors", errors.stream().distinct().toList());
    Map<String, String> others = new LinkedHashMap<>();
    ours.values().stream()
        .filter(it -> !it.equals(first) && isMet(it, number))
        .forEach(it -> others.put(it.name, it.idea));
    data.put("others", others);
    data.put("games", games);
    return data;
  }

  /** Whether the player knows a program by this puzzle. A free game offers all of them. */
  private static boolean isMet(Opponent opponent, int number) {
    return number == 0
        || Puzzle.ALL.stream()
            .limit(number)
            .anyMatch(it -> List.of(it.program(), it.cure()).contains(opponent.name));
  }

  /** Returns the number of the puzzle that is asked for, or 0 for the free game. */
  private int puzzleNumber(String asked, List<String> errors) {
    for (int number = 1; number <= Puzzle.ALL.size(); number++) {
      if (Integer.toString(number).equals(asked)) {
        return number;
      }
    }
    if (asked != null) {
      errors.add("There is no puzzle '" + asked + "'.");
    }
    return own.isPresent() ? 0 : 1;
  }

  private static Map<String, Object> game(
      Opponent opponent, Opponent.Version version, Position position) {
    Map<String, Object> game = new LinkedHashMap<>();
    game.put("name", opponent.name);
    game.put("isSolution", opponent.isSolution());
    game.put("version", version.id());
    game.put("problem", version.problem());
    game.put(
        "sources",
        version.sources().stream()
            .map(it -> Map.of("file", it.path().getFileName().toString(), "text", it.text()))
            .toList());
    game.put("headline", position.verdict().map(it -> it.result().headline));
    game.put("position", position);
    return game;
  }
}
