package glomers.workbench.game;

import glomers.workbench.checker.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of an exploration. Immutable.
 *
 * @param covered the number of moves up to which all games were played; -1 if not even the game
 *     without a move counts
 * @param states the number of different states that the games reached
 * @param shortened how many of them got a shortened ending
 * @param unjudged how many of them can't be judged
 * @param counterexample one of the shortest wins, or else the game that leaves the verdict unknown
 * @param unfinished why the search proves less than it should; empty if there is no such reason
 */
public record ExplorationResult(
    int covered,
    long states,
    long shortened,
    int unjudged,
    Optional<Counterexample> counterexample,
    String unfinished) {
  /** The number of timers after which a shortened ending first reads the nodes. */
  public static final int FIRST_LOOK = 12;

  /**
   * A game that the program has not passed.
   *
   * @param moves its moves, of which the last is {@code end}
   */
  public record Counterexample(List<Move> moves, Position position) {
    public boolean isWon() {
      return position.hasResult(Position.Result.WON);
    }

    /** Returns the text of each move. */
    public List<String> steps() {
      return moves.stream().map(Move::toString).toList();
    }

    /** Returns what the judge says. */
    public String problem() {
      Position.Verdict verdict = position.verdict().orElseThrow();
      return Stream.concat(verdict.sentences().stream(), verdict.caveats().stream())
          .collect(Collectors.joining(" "));
    }

    @Override
    public String toString() {
      return Move.join(moves) + ": " + problem();
    }
  }

  /** Invalid if a game was won, and valid if all games were played and judged. */
  public Verdict verdict() {
    return counterexample
        .map(game -> game.isWon() ? Verdict.INVALID : Verdict.UNKNOWN)
        .orElse(unfinished.isEmpty() ? Verdict.VALID : Verdict.UNKNOWN);
  }
}
