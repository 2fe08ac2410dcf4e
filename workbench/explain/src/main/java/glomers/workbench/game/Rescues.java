package glomers.workbench.game;

import static java.util.Comparator.comparing;

import glomers.workbench.game.Position.Arrow;
import glomers.workbench.game.Position.Row;
import java.util.ArrayList;
import java.util.List;

/** Says how values reached nodes after the move {@code end}, which is why most attacks fail. */
final class Rescues {
  private Rescues() {}

  /** Returns a sentence for each message that carried a value into a node's fields. */
  static List<String> in(List<Row> rows, List<Arrow> arrows) {
    int end = rows.stream().map(Row::kind).toList().indexOf(Row.Kind.END);
    List<String> sentences = new ArrayList<>();
    for (Arrow arrow : arrows.stream().sorted(comparing(Arrow::ended)).toList()) {
      if (arrow.ended() > end && !arrow.isLost()) {
        Row arrival = rows.get(arrow.ended());
        String values =
            Judge.names(arrival.gains().stream().filter(arrival.carried()::contains).toList());
        if (!values.isEmpty()) {
          String how = how(rows.get(arrow.sent()), arrow.sent() < end);
          sentences.add("%s got %s from %s, %s.".formatted(arrow.dest(), values, arrow.src(), how));
        }
      }
    }
    return sentences;
  }

  private static String how(Row sent, boolean wasInFlight) {
    if (wasInFlight) {
      return "in a message that was still in flight when you ended the game";
    }
    String sender = sent.kind() == Row.Kind.TIMER ? "a timer" : "a handler";
    return "in a message that " + sender + " sent after you had ended the game";
  }
}
