package glomers.workbench.game;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.joining;

import glomers.workbench.game.Position.Arrow;
import glomers.workbench.game.Position.Row;
import java.util.ArrayList;
import java.util.List;

/** Says how values reached nodes after the move {@code end}, which is why most attacks fail. */
final class Rescues {
  private static final int MAX_SENTENCES = 3;

  private Rescues() {}

  /** Returns a sentence for each late message that carried a value into a node's fields. */
  static List<String> in(List<Row> rows, List<Arrow> arrows) {
    int end = rows.stream().map(Row::kind).toList().indexOf(Row.Kind.END);
    List<String> sentences = new ArrayList<>();
    // What the program sent by itself after the end comes first, because the player did not see it.
    for (Arrow arrow : arrows.stream().sorted(comparing(it -> it.sent() < end)).toList()) {
      if (arrow.ended() > end) {
        Row arrival = rows.get(arrow.ended());
        List<String> words = List.of(arrival.title().split("\\W+", -1));
        String values = arrival.gains().stream().filter(words::contains).collect(joining(" and "));
        if (!values.isEmpty()) {
          String how = how(rows.get(arrow.sent()), arrow.sent() < end);
          sentences.add("%s got %s from %s, %s.".formatted(arrow.dest(), values, arrow.src(), how));
        }
      }
    }
    return sentences.stream().limit(MAX_SENTENCES).toList();
  }

  private static String how(Row sent, boolean wasInFlight) {
    if (wasInFlight) {
      return "in a message that was still in flight when you ended the game";
    }
    String who = sent.kind() == Row.Kind.TIMER ? "whose timer" : "which";
    return who + " sent it after you had ended the game";
  }
}
