package glomers.workbench.game;

import glomers.workbench.game.Position.Arrow;
import glomers.workbench.game.Position.Mark;
import glomers.workbench.game.Position.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Says why an attack failed, which is usually because a value still reached its node. */
final class Rescues {
  private Rescues() {}

  static List<String> in(List<Row> rows, List<Arrow> arrows, Rules rules) {
    if (rules.goal() == Rules.Goal.DUPLICATE) {
      boolean hasTimer =
          rows.stream()
              .anyMatch(it -> it.kind() == Row.Kind.TIMER || it.kind() == Row.Kind.OMITTED);
      return hasTimer ? List.of() : List.of("No timer sent anything, so no node got a retry.");
    }
    Map<List<String>, Optional<String>> last = new LinkedHashMap<>(); // by node and value
    for (int i = 0; i < rows.size(); i++) {
      Row row = rows.get(i);
      if (row.kind() == Row.Kind.CRASH) {
        last.keySet().removeIf(it -> row.nodes().contains(it.getFirst()));
      }
      for (String value : row.gains()) {
        last.put(List.of(row.nodes().getFirst(), value), rescue(rows, arrows, i, value));
      }
    }
    List<String> sentences = last.values().stream().flatMap(Optional::stream).toList();
    long given = rows.stream().filter(it -> it.kind() == Row.Kind.GIVE).count();
    boolean isAttacked =
        rows.stream().anyMatch(it -> it.marks().contains(Mark.LOSS) || it.kind() == Row.Kind.CRASH);
    return sentences.isEmpty() && isAttacked && last.size() >= given * rules.nodes()
        ? List.of("Your attacks came too late, or hit messages that no node needed.")
        : sentences;
  }

  /** Says how a node got a value in spite of the player; empty if nothing was in its way. */
  private static Optional<String> rescue(
      List<Row> rows, List<Arrow> arrows, int index, String value) {
    Row row = rows.get(index);
    String node = row.nodes().getFirst();
    if (row.kind() == Row.Kind.CRASH) {
      return Optional.of("%s still had %s when it restarted.".formatted(node, value));
    }
    List<Row> before = rows.subList(0, index);
    int end = before.stream().map(Row::kind).toList().indexOf(Row.Kind.END);
    Optional<Arrow> arrow =
        arrows.stream()
            .filter(it -> it.ended() == index && !it.isLost() && row.carried().contains(value))
            .findFirst();
    String got = node + " got " + value + arrow.map(it -> " from " + it.src()).orElse("");
    List<Arrow> carriers = arrows.stream().filter(it -> it.values().contains(value)).toList();
    if (end >= 0) {
      // A crash, a cut or a lost request without any value can hold up every value.
      boolean wasAttacked =
          carriers.stream().anyMatch(it -> it.isLost() || (it.sent() < end && it.ended() >= end))
              || arrows.stream()
                  .anyMatch(it -> it.isLost() && !it.isReply() && it.values().isEmpty())
              || before.stream()
                  .anyMatch(it -> it.kind() == Row.Kind.CRASH || it.kind() == Row.Kind.CUT);
      return arrow
          .filter(_ -> wasAttacked)
          .map(it -> got + ", " + how(rows.get(it.sent()), it.sent() < end) + ".");
    } else if (row.kind() == Row.Kind.GIVE) {
      return Optional.empty();
    } else if (before.stream()
        .anyMatch(it -> it.kind() == Row.Kind.CRASH && it.nodes().contains(node))) {
      return Optional.of(got + " after its crash.");
    }
    boolean wasHit =
        carriers.stream()
            .anyMatch(it -> it.isLost() && it.dest().equals(node) && it.ended() < index);
    return Optional.of(got + ", although an earlier message with that value was lost.")
        .filter(_ -> wasHit);
  }

  private static String how(Row sent, boolean wasInFlight) {
    if (wasInFlight) {
      return "in a message that was still in flight when you ended the game";
    }
    String sender = sent.kind() == Row.Kind.TIMER ? "a timer" : "a handler";
    return "in a message that " + sender + " sent after you had ended the game";
  }
}
