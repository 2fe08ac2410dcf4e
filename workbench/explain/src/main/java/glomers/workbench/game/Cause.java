package glomers.workbench.game;

import glomers.workbench.finding.Phrases;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Timeline.Event;
import glomers.workbench.trace.LineWatcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The events that explain a win, from the game that was played. Immutable.
 *
 * @param value the value in question
 * @param node the node that lacks or repeats it, or that has not answered
 * @param tries a sentence that counts the node's messages with the value, and those that were lost,
 *     because not all of them may have a row; empty if there were none
 * @param rows the events that concern both, in order
 */
public record Cause(String value, String node, Optional<String> tries, List<Row> rows) {
  /** The limit for the rows and their details, so that they fit on a screen. */
  private static final int MAX_LINES = 24;

  /**
   * Explains a game; empty unless it was won.
   *
   * @param watcher gives each change and condition its line; without it, only outputs have lines
   */
  public static Optional<Cause> of(Game played, Supplier<Optional<LineWatcher>> watcher) {
    return Optional.of(played).filter(Game::isWon).map(won -> of(won, watcher.get()));
  }

  private static Cause of(Game played, Optional<LineWatcher> watcher) {
    Setup setup = played.setup;
    KeyEvents key = new KeyEvents(played);
    List<Integer> numbers = key.byImportance();
    Game watched =
        watcher
            .map(it ->
                Game.replay(
                    new Setup(it.nodes(), setup.args(), setup.rules()),
                    played.applied,
                    loop -> Timeline.watching(loop, it, numbers)))
            .filter(it -> it.verdict().equals(played.verdict()))
            .orElse(played);
    List<Event> events = new ArrayList<>(watched.table.timeline.events());
    events.removeIf(it -> !numbers.contains(it.number));
    events.sort(Comparator.comparingInt(it -> numbers.indexOf(it.number)));
    return new Cause(key.value, key.node, tries(played.table.links, key), shortened(events, key));
  }

  private static Optional<String> tries(Links links, KeyEvents key) {
    int sent = links.tries.getOrDefault(List.of(key.value, key.node), 0);
    int lost = links.losses.getOrDefault(List.of(key.value, key.node), 0);
    String share =
        lost == 0 ? "none" : lost < sent ? Integer.toString(lost) : sent == 2 ? "both" : "all";
    String fate =
        sent > 1 ? "lost " + share + " of them" : lost == 1 ? "lost it" : "did not lose it";
    String text =
        "%s to %s contained %s, and the network %s."
            .formatted(Phrases.count(sent, "message"), key.node, key.value, fate);
    return Optional.of(text).filter(_ -> sent > 0);
  }

  /** Takes as many of the events as fit, the most important first, and returns them in order. */
  private static List<Row> shortened(List<Event> events, KeyEvents key) {
    Map<Integer, Row> rows = new TreeMap<>();
    int lines = 0;
    for (Event event : events) {
      List<Detail> details = key.details(event);
      if (lines + 1 + details.size() <= MAX_LINES) {
        lines += 1 + details.size();
        rows.put(event.number, event.toRow("", details, List.of()));
      }
    }
    return List.copyOf(rows.values());
  }
}
