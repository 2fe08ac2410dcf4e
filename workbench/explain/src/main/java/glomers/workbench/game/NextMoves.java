package glomers.workbench.game;

import glomers.workbench.game.Move.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/** Chooses how a search continues a game, within the limits of its {@link Exploration}. */
record NextMoves(Exploration limits) {
  /**
   * Returns the moves that the search adds to a game.
   *
   * @param possible the game's possible moves that name no message
   * @param oldest returns the moves of a kind for the oldest messages
   */
  List<Move> after(List<Move> moves, List<Move> possible, Function<Kind, List<Move>> oldest) {
    if (moves.size() == limits.maxMoves || possible.isEmpty()) {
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
      case GIVE -> count(moves, Kind.GIVE) < limits.values;
      case DROP, CUT -> cutsIn(moves) < limits.cuts;
      case WAIT -> waitsIn(moves) < limits.timers;
      case WAIT_LONG -> isCut && waitsIn(moves) < limits.timers;
      case CRASH -> limits.hasCrashes;
      case HEAL -> moves.size() + 1 < limits.maxMoves; // the end heals anyway
      case DELIVER, DELIVER_ALL -> true;
      case END -> false;
    };
  }

  /** Returns a number that tells how much of the limited cuts and waits a game has used. */
  long used(List<Move> moves) {
    long usedCuts = limits.cuts < limits.maxMoves ? cutsIn(moves) : 0;
    return usedCuts * (Rules.MAX_MOVES + 1)
        + (limits.timers < limits.maxMoves ? waitsIn(moves) : 0);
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
