package glomers.workbench.game;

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
import java.util.stream.IntStream;
import java.util.stream.Stream;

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
   * Explains a game; empty unless it was won.
   *
   * @param watcher gives each change and condition its line; without it, only outputs have lines
   */
  public static Optional<Cause> of(Game played, Supplier<Optional<LineWatcher>> watcher) {
    return Optional.of(played).filter(Game::isWon).map(won -> of(won, watcher.get()));
  }

  private static Cause of(Game played, Optional<LineWatcher> watcher) {
    Setup setup = played.setup;
    List<Move> moves = played.applied;
    List<Integer> deciding = decidingMoves(setup, moves);
    KeyEvents key = new KeyEvents(played, deciding, only(deciding, moves, setup).breaches());
    List<Integer> numbers = key.byImportance();
    Game watched =
        watcher
            .map(it ->
                Game.replay(
                    new Setup(it.nodes(), setup.args(), setup.rules()),
                    moves,
                    loop -> Timeline.watching(loop, it, numbers)))
            .filter(it -> it.verdict().equals(played.verdict()))
            .orElse(played);
    List<Event> events = new ArrayList<>(watched.table.timeline.events());
    events.removeIf(it -> !numbers.contains(it.number));
    events.sort(Comparator.comparingInt(it -> numbers.indexOf(it.number)));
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
        kept = only(fewer, moves, setup).isWon() ? fewer : kept;
      }
      group = group == 1 && kept.size() < before ? 1 : group / 2;
    }
    return kept;
  }

  /** Plays only some of the moves, and ends the game. */
  private static Game only(List<Integer> indices, List<Move> moves, Setup setup) {
    Stream<Move> ended =
        Stream.concat(indices.stream().map(moves::get), Move.parse("end").stream());
    return Game.replay(setup, ended.toList(), Timeline::undescribed);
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
