package glomers.workbench.game;

import glomers.workbench.game.Position.Arrow;
import glomers.workbench.game.Position.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Says how values reached nodes after the move {@code end}, which is why most attacks fail. */
final class Rescues {
  private static final int MAX_SENTENCES = 4;

  private Rescues() {}

  /** Returns a sentence for each late message that carried a value into a node's fields. */
  static List<String> in(List<Row> rows, List<Arrow> arrows) {
    int end = rows.stream().map(Row::kind).toList().indexOf(Row.Kind.END);
    List<String> sentences = new ArrayList<>();
    for (Arrow arrow : arrows) {
      if (arrow.ended() > end) {
        Row arrival = rows.get(arrow.ended());
        List<String> values =
            arrival.gains().stream()
                .filter(it -> Pattern.compile("\\b" + it + "\\b").matcher(arrival.title()).find())
                .toList();
        if (!values.isEmpty()) {
          sentences.add(
              "%s got %s from %s, %s."
                  .formatted(
                      arrow.dest(),
                      String.join(" and ", values),
                      arrow.src(),
                      how(rows.get(arrow.sent()), arrow.sent() < end)));
        }
      }
    }
    return sentences.stream().limit(MAX_SENTENCES).toList();
  }

  private static String how(Row sent, boolean wasInFlight) {
    if (wasInFlight) {
      return "in a message that was still in flight when you ended the game";
    }
    return sent.kind() == Row.Kind.TIMER
        ? "whose timer sent it at " + sent.seconds() + " s, on the perfect network"
        : "which sent it on the perfect network";
  }
}
