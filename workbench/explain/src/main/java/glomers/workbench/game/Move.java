package glomers.workbench.game;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One move of the player, such as {@code drop n0-n1.2}. A message is named by its link and its
 * position there, so a move has a meaning for any program. Immutable.
 *
 * @param node the node, or the start of the link; empty if the move names neither
 * @param peer the other end of the link; empty if the move names no link
 * @param position which message on the link is meant; 1 is the oldest
 */
public record Move(Kind kind, String node, String peer, int position) {
  /** The nodes that a move can name. A game has all of them, or the first ones. */
  public static final List<String> NODES = List.of("n0", "n1", "n2");

  private static final String NODE = " n[0-2]";
  private static final String LINK = " (n[0-2])-(?!\\1)n[0-2]";
  private static final String MESSAGE = LINK + "(\\.[1-9]\\d{0,5})?";

  /** What a move does. */
  public enum Kind {
    GIVE("give", NODE),
    DELIVER("deliver", MESSAGE),
    DELIVER_ALL("deliver all", ""),
    DROP("drop", MESSAGE),
    CUT("cut", LINK),
    HEAL("heal", LINK),
    WAIT("wait", ""),
    WAIT_LONG("wait long", ""),
    CRASH("crash", NODE),
    END("end", "");

    private final String word;
    private final String syntax;

    Kind(String word, String target) {
      this.word = word;
      syntax = word + target;
    }

    @Override
    public String toString() {
      return word;
    }
  }

  /** Splits a list of moves at its semicolons, and normalizes the spaces in each piece. */
  public static List<String> split(String moves) {
    return Arrays.stream(moves.split(";", -1))
        .map(piece -> piece.strip().replaceAll("\\s+", " "))
        .filter(piece -> !piece.isEmpty())
        .toList();
  }

  /** Parses one of the pieces that {@link #split} returns; empty if it is not a move. */
  public static Optional<Move> parse(String piece) {
    String text = piece.toLowerCase(Locale.ROOT);
    return Arrays.stream(Kind.values())
        .filter(kind -> text.matches(kind.syntax))
        .findFirst()
        .map(kind -> of(kind, text.substring(kind.word.length()).strip().split("[-.]", -1)));
  }

  private static Move of(Kind kind, String[] target) {
    int position = target.length > 2 ? Integer.parseInt(target[2]) : 1;
    return new Move(kind, target[0], target.length > 1 ? target[1] : "", position);
  }

  /**
   * Parses a list of moves.
   *
   * @throws IllegalArgumentException with a message for the user, if a piece is not a move
   */
  public static List<Move> parseAll(String moves) {
    return split(moves).stream()
        .map(it -> parse(it).orElseThrow(() -> new IllegalArgumentException(unknown(it))))
        .toList();
  }

  /** Returns the error message for a piece that is not a move. */
  public static String unknown(String piece) {
    return ("'%s' is not a move. The moves are give n0, deliver n0-n1, deliver all, drop n0-n1, cut n0-n1,"
            + " heal n0-n1, wait, wait long, crash n0 and end, with any of the nodes n0, n1 and n2")
        .formatted(piece);
  }

  /** Joins moves into the text that {@link #parseAll} reads. */
  public static String join(List<Move> moves) {
    return moves.stream().map(Move::toString).collect(Collectors.joining("; "));
  }

  /** Returns the node or the link or the message that it names, such as {@code n0-n1.2}. */
  String target() {
    return node + (peer.isEmpty() ? "" : "-" + peer) + (position == 1 ? "" : "." + position);
  }

  @Override
  public String toString() {
    return (kind + " " + target()).strip();
  }
}
