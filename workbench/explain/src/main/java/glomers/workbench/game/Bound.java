package glomers.workbench.game;

import static glomers.workbench.scenario.Arguments.require;

import glomers.workbench.game.Move.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * Which games an {@link Exploration} plays. All limits are counts, so they mean the same on every
 * machine. Immutable.
 *
 * @param maxMoves the length of the longest games, without {@code end}
 * @param values the most values in a game
 * @param cuts the most cuts and drops in a game
 * @param timers the most waits in a game, short or long
 * @param hasCrashes whether nodes may crash
 * @param maxStates the number of different states beyond which the search gives up
 */
public record Bound(
    int maxMoves, int values, int cuts, int timers, boolean hasCrashes, long maxStates) {
  /** A count that no game reaches. */
  private static final int UNLIMITED = Rules.MAX_MOVES;

  public static final Bound DEFAULT = new Bound(5, 3, UNLIMITED, UNLIMITED, false, 5_000_000);

  /** Checks the limits, and lowers that of the values to the game's own. */
  public Bound {
    require(
        maxMoves >= 1 && maxMoves <= Rules.MAX_MOVES,
        "--max-moves must be from 1 to " + Rules.MAX_MOVES);
    require(values >= 1, "--values must be at least 1");
    require(cuts >= 0, "--cuts must be at least 0");
    require(timers >= 0, "--timers must be at least 0");
    require(maxStates >= 1, "--max-states must be at least 1");
    values = Math.min(values, Clients.VALUES.size());
  }

  /**
   * Returns the moves that the search adds to a game.
   *
   * @param possible the game's possible moves that name no message
   * @param oldest returns the moves of a kind for the oldest messages
   */
  List<Move> next(List<Move> moves, List<Move> possible, Function<Kind, List<Move>> oldest) {
    if (moves.size() == maxMoves || possible.isEmpty()) {
      return List.of();
    }
    boolean isCut = possible.stream().anyMatch(move -> move.kind() == Kind.HEAL);
    List<Move> next = new ArrayList<>(possible);
    next.addAll(oldest.apply(Kind.DELIVER));
    next.addAll(oldest.apply(Kind.DROP));
    next.removeIf(move -> !allows(moves, move.kind(), isCut));
    next.removeIf(move -> !moves.isEmpty() && isCovered(moves.getLast(), move));
    next.sort(Comparator.comparing(Move::kind));
    return next;
  }

  /**
   * Whether two moves reach the same state in another order, or without the first, so that another
   * game covers them. No node notices a drop, so it can wait until a move needs its link.
   */
  private static boolean isCovered(Move last, Move next) {
    int byLink = (next.node() + next.peer()).compareTo(last.node() + last.peer());
    if (last.kind() == Kind.CUT) {
      return next.kind() == Kind.CUT && byLink < 0;
    }
    return last.kind() == Kind.DROP
        && switch (next.kind()) {
          case DELIVER_ALL, WAIT_LONG -> false;
          case DELIVER -> byLink != 0;
          case DROP -> byLink < 0;
          default -> true;
        };
  }

  private boolean allows(List<Move> moves, Kind next, boolean isCut) {
    return switch (next) {
      case GIVE -> count(moves, Kind.GIVE) < values;
      case DROP, CUT -> cutsIn(moves) < cuts;
      case WAIT -> waitsIn(moves) < timers;
      case WAIT_LONG -> isCut && waitsIn(moves) < timers;
      case CRASH -> hasCrashes;
      case HEAL -> moves.size() + 1 < maxMoves; // the end heals anyway
      case DELIVER, DELIVER_ALL -> true;
      case END -> false;
    };
  }

  /** Returns a number that tells how much of the limited cuts and waits a game has used. */
  long used(List<Move> moves) {
    long usedCuts = cuts < maxMoves ? cutsIn(moves) : 0;
    return usedCuts * (Rules.MAX_MOVES + 1) + (timers < maxMoves ? waitsIn(moves) : 0);
  }

  private static long cutsIn(List<Move> moves) {
    return count(moves, Kind.CUT, Kind.DROP);
  }

  private static long waitsIn(List<Move> moves) {
    return count(moves, Kind.WAIT, Kind.WAIT_LONG);
  }

  private static long count(List<Move> moves, Kind... kinds) {
    return moves.stream().map(Move::kind).filter(List.of(kinds)::contains).count();
  }
}
