package glomers.workbench.game;

import static glomers.workbench.scenario.Arguments.require;

import glomers.workbench.game.Move.Kind;
import glomers.workbench.scenario.Topology;
import java.util.List;

/**
 * What the player may do, and must achieve. Immutable.
 *
 * @param nodes the size of the cluster
 * @param topology gives the neighbours in the nodes' {@code topology} message
 * @param attacks the moves that are allowed besides giving, delivering, waiting and ending
 * @param values how many values the player may give
 * @param drops how many messages the player may drop
 * @param crashes how many crashes the player may cause
 * @param protectsOrigins whether a node that got a value from a client can't crash
 */
public record Rules(
    int nodes,
    Topology topology,
    List<Kind> attacks,
    int values,
    int drops,
    int crashes,
    boolean protectsOrigins,
    Goal goal) {
  /** The number of moves after which only {@code end} is left. */
  public static final int MAX_MOVES = 200;

  private static final List<Kind> ATTACKS = List.of(Kind.DROP, Kind.CUT, Kind.HEAL, Kind.CRASH);

  /** The rules of a free game. */
  public static final Rules FREE = free(Move.NODES.size(), Topology.GRID);

  /** What the final reads must show for the player to win. */
  public enum Goal {
    /**
     * A read lacks an acknowledged value, lists a value twice, or lists one that nobody gave. Or a
     * node that never crashed has left a broadcast unanswered.
     */
    BROKEN_PROMISE,
    DUPLICATE,
    /** A node has crashed, and the others don't have the same values. */
    SURVIVORS_DISAGREE
  }

  public Rules {
    require(nodes >= 1 && nodes <= Move.NODES.size(), "--node-count must be from 1 to 3 in a game");
    attacks = List.copyOf(attacks);
  }

  /**
   * Returns the rules of a free game in another cluster.
   *
   * @throws IllegalArgumentException with a message for the user, if there are too many nodes
   */
  public static Rules free(int nodes, Topology topology) {
    return new Rules(
        nodes,
        topology,
        ATTACKS,
        Clients.VALUES.size(),
        MAX_MOVES,
        MAX_MOVES,
        false,
        Goal.BROKEN_PROMISE);
  }

  List<String> nodeIds() {
    return Move.NODES.subList(0, nodes);
  }

  boolean allows(Kind kind) {
    // Without a cut, a long wait would only do what the end does.
    Kind needed = kind == Kind.WAIT_LONG ? Kind.CUT : kind;
    return !ATTACKS.contains(needed) || attacks.contains(needed);
  }
}
