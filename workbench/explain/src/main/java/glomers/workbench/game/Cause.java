package glomers.workbench.game;

import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Timeline.Event;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.trace.LineWatcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * What decided a game that was won. Immutable.
 *
 * @param moves the indices of the moves that win by themselves, and of which none can be left out
 * @param value the value in question
 * @param node the node that lacks or repeats it, or that has not answered
 * @param rows the events of the whole game that concern both, in order
 */
public record Cause(List<Integer> moves, String value, String node, List<Row> rows) {
  /** The limit for the rows and their details, so that they fit on a screen. */
  private static final int MAX_LINES = 24;

  /**
   * Explains a win.
   *
   * @param watcher gives each change and condition its line; without it, only outputs have lines
   */
  public static Cause of(
      SystemUnderTest system, Rules rules, List<Move> moves, Optional<LineWatcher> watcher) {
    Setup setup = new Setup(system.inProcess().orElseThrow(), system.args(), rules);
    List<Integer> deciding = decidingMoves(setup, moves);
    Game played = Game.replay(setup, moves, Timeline::described);
    KeyEvents key = new KeyEvents(played, deciding);
    List<Integer> numbers = key.byImportance();
    Game watched =
        watcher
            .map(it ->
                Game.replay(
                    new Setup(it.nodes(), system.args(), rules),
                    moves,
                    loop -> Timeline.watching(loop, it, numbers)))
            .filter(it -> it.verdict().equals(played.verdict()))
            .orElse(played);
    List<Event> events = new ArrayList<>(watched.table.timeline.events());
    events.removeIf(it -> !numbers.contains(it.number));
    events.sort(Comparator.comparing(it -> numbers.indexOf(it.number)));
    return new Cause(deciding, key.value, key.node, shortened(events, key));
  }

  /**
   * Leaves out moves, from the last to the first, as long as the game is still won. A long game
   * first loses whole groups of moves, which saves most of the replays.
   */
  private static List<Integer> decidingMoves(Setup setup, List<Move> moves) {
    int length = (int) moves.stream().takeWhile(it -> it.kind() != Move.Kind.END).count();
    List<Integer> kept = IntStream.range(0, length).boxed().toList();
    for (int group = Math.max(1, length / 8); group > 0; ) {
      int before = kept.size();
      for (int end = before; end > 0; end -= group) {
        List<Integer> fewer = new ArrayList<>(kept);
        fewer.subList(Math.max(0, end - group), end).clear();
        kept = wins(setup, fewer.stream().map(moves::get).toList()) ? fewer : kept;
      }
      group = group == 1 && kept.size() < before ? 1 : group / 2;
    }
    return kept;
  }

  private static boolean wins(Setup setup, List<Move> moves) {
    List<Move> ended = new ArrayList<>(moves);
    ended.addAll(Move.parseAll("end"));
    Game game = Game.replay(setup, ended, Timeline::undescribed);
    return game.verdict().orElseThrow().result() == Result.WON;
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
