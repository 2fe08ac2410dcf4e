package glomers.workbench.game;

import glomers.workbench.game.Move.Kind;
import java.util.List;

/**
 * What the player may do, and must achieve. Immutable.
 *
 * @param attacks the moves that are allowed besides giving, delivering, waiting and ending
 * @param values how many values the player may give
 * @param crashes how many crashes the player may cause
 * @param protectsOrigins whether a node that got a value from a client can't crash
 */
public record Rules(
    List<Kind> attacks, int values, int crashes, boolean protectsOrigins, Goal goal) {
  /** The number of moves after which only {@code end} is left. */
  public static final int MAX_MOVES = 200;

  private static final List<Kind> ATTACKS = List.of(Kind.DROP, Kind.CUT, Kind.HEAL, Kind.CRASH);

  /** The rules of a free game. */
  public static final Rules FREE = new Rules(ATTACKS, 5, MAX_MOVES, false, Goal.BROKEN_PROMISE);

  /** What the final reads must show for the player to win. */
  public enum Goal {
    /** A read lacks an acknowledged value, lists a value twice, or lists one that nobody gave. */
    BROKEN_PROMISE,
    DUPLICATE,
    /** A node has crashed, and the others don't have the same values. */
    SURVIVORS_DISAGREE
  }

  public Rules {
    attacks = List.copyOf(attacks);
  }

  boolean allows(Kind kind) {
    return !ATTACKS.contains(kind) || attacks.contains(kind);
  }
}
