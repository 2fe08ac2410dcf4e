package glomers.workbench.game;

import glomers.workbench.game.Move.Kind;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Position.Value;
import glomers.workbench.guard.ProgramGuard;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Plays a game for a search, which needs no description of it. Most of such a game's time goes into
 * its ending, so equal endings are played only once, and long ones are shortened. Thread-safe.
 */
final class Trial {
  /** Games with more moves than this may get a shortened ending. */
  private static final int ALWAYS_WHOLE = 3;

  /** The factor by which a shortened ending grows, as long as the reads show something wrong. */
  private static final int GROWTH = 8;

  private final Setup setup;
  private final NextMoves nextMoves;
  private final Map<Long, Outcome> outcomes = new ConcurrentHashMap<>(); // by the table's state

  /**
   * What a game comes to.
   *
   * @param state is equal for two games if the same further moves are possible, and have the same
   *     effect
   * @param next the moves that the search adds to it
   */
  record Played(List<Move> moves, long state, List<Move> next, Outcome outcome) {}

  /**
   * How a game ends.
   *
   * @param isAllOk whether the program has acknowledged each value
   * @param isHopeless whether a handler did not end or threw an {@link Error}. Both take so long
   *     that the search must end
   * @param exception a sentence about the first exception that the program threw
   */
  record Outcome(
      Result result,
      boolean isShortened,
      boolean isAllOk,
      boolean isHopeless,
      Optional<String> exception) {
    private static final Outcome STUCK =
        new Outcome(Result.NOT_JUDGED, false, false, true, Optional.empty());
  }

  Trial(Setup setup, Exploration limits) {
    this.setup = setup;
    nextMoves = new NextMoves(limits);
  }

  Played play(List<Move> moves) {
    return play(
        moves, moves.size() > ALWAYS_WHOLE ? ExplorationResult.FIRST_LOOK : Game.ALL_TIMERS);
  }

  private Played play(List<Move> moves, int maxTimers) {
    ProgramGuard guard = new ProgramGuard();
    Played played =
        guard.run(
            () -> play(new Game(setup, Timeline::undescribed, guard), moves, maxTimers),
            overrun -> new Played(moves, Move.join(moves).hashCode(), List.of(), Outcome.STUCK));
    return isFinal(played.outcome) ? played : play(moves, maxTimers * GROWTH);
  }

  private Played play(Game game, List<Move> moves, int maxTimers) {
    game.apply(moves);
    long onTable = game.table.state();
    long state = Table.mix(onTable, nextMoves.used(moves));
    List<Move> possible = game.possible();
    for (Move move : possible) {
      state = move.kind() == Kind.HEAL ? Table.mix(state, move.target().hashCode()) : state;
    }
    List<Move> next = nextMoves.after(moves, possible, game.table.links::oldest);
    Outcome outcome = outcomes.get(onTable);
    if (outcome == null) {
      boolean isShortened = game.end(maxTimers);
      boolean isAllOk = game.table.clients.values().stream().allMatch(Value::isAcknowledged);
      Nodes nodes = game.table.nodes;
      outcome =
          new Outcome(
              game.verdict().orElseThrow().result(),
              isShortened,
              isAllOk,
              nodes.hasError(),
              nodes.exceptions().stream().findFirst());
      if (isFinal(outcome)) {
        outcomes.put(onTable, outcome);
      }
    }
    return new Played(moves, state, next, outcome);
  }

  /** After a shortened ending, what is missing may only be late. */
  private static boolean isFinal(Outcome outcome) {
    return !outcome.isShortened || outcome.result == Result.NOT_WON;
  }
}
