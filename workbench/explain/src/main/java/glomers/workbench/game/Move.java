package glomers.workbench.game;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One move of the player, such as {@code drop n0-n1.2}. A message is named by its link and its
 * position there, so a move has a meaning for any program. Immutable.
 *
 * @param node the node, or the start of the link; empty if the move names neither
 * @param peer the other end of the link; empty if the move names no link
 * @param position which message on the link is meant; 1 is the oldest
 */
public record Move(Kind kind, String node, String peer, int position) {
  /** The nodes of every game. */
  public static final List<String> NODES = List.of("n0", "n1", "n2");

  private static final Pattern TARGET = Pattern.compile(" (n\\d)(?:-(n\\d)(?:\\.(\\d+))?)?");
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
        .map(kind -> of(kind, TARGET.matcher(text)));
  }

  private static Move of(Kind kind, Matcher target) {
    if (!target.find()) {
      return new Move(kind, "", "", 1);
    }
    String peer = target.group(2) == null ? "" : target.group(2);
    int position = target.group(3) == null ? 1 : Integer.parseInt(target.group(3));
    return new Move(kind, target.group(1), peer, position);
  }

  /** Returns the error message for a piece that is not a move. */
  public static String unknown(String piece) {
    return ("'%s' is not a move. The moves are give n0, deliver n0-n1, deliver all, drop n0-n1, cut n0-n1,"
            + " heal n0-n1, wait, crash n0 and end, with any of the nodes n0, n1 and n2")
        .formatted(piece);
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
