package glomers.workbench.game;

import glomers.workbench.finding.SourceLocation;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Row;
import glomers.workbench.history.Operation;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.text.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * Records the events of a game, and chooses those that become rows. One move can cause a million
 * events, so each move shows only its first ones, and the later ones that matter. Not thread-safe.
 */
final class Timeline {
  /** How many of a move's events are examined, which takes a snapshot for each. */
  private static final int MAX_EXAMINED = 20_000;

  /** How many of a move's first events are shown, and how many of the later ones. */
  private static final int MAX_SHOWN = 24;

  private static final int MAX_DETAILS = 12;
  private static final int MAX_CHARS = 300;
  private static final Set<Detail.Kind> ROUTINE =
      Set.of(Detail.Kind.CHANGE, Detail.Kind.SEND, Detail.Kind.LOSS, Detail.Kind.LOG);

  private static final Row GAP =
      new Row(
          Row.Kind.OMITTED, "", List.of(), "", "Some events are not shown", List.of(), List.of());

  private final EventLoop loop;
  private final boolean isDescribed;
  private final List<Row> rows = new ArrayList<>();
  private final List<Event> events = new ArrayList<>(); // of the current move
  private Event current = new Event(Row.Kind.START, List.of(), 0, "");
  private String name = ""; // of the current move, until it has a row
  private int count; // of the current move's events

  /** Something that happened. It gets a row only when its move is over. */
  static final class Event {
    final Row.Kind kind;
    private final List<String> nodes;
    private final long time;
    private final List<Detail> details = new ArrayList<>();
    final List<String> gains = new ArrayList<>();
    String title;
    Event cause; // the event that sent the message which arrives here; otherwise null
    boolean matters; // whether it changed more than a counter, answered a client, or threw
    int row = -1; // the index of its row, if it has one
    private boolean isShown;

    private Event(Row.Kind kind, List<String> nodes, long time, String title) {
      this.kind = kind;
      this.nodes = nodes;
      this.time = time;
      this.title = title;
    }

    /** Returns its row, in which the changes come first. */
    private Row toRow(String move) {
      details.sort(Comparator.comparing(detail -> detail.kind() != Detail.Kind.CHANGE));
      String seconds = kind == Row.Kind.SKIPPED ? "" : Operation.seconds(time);
      return new Row(kind, move, nodes, seconds, title, List.copyOf(details), List.copyOf(gains));
    }

    /** Whether nobody caused it, and it did nothing worth a row. */
    private boolean isIdle() {
      return (kind == Row.Kind.TIMER || kind == Row.Kind.START)
          && !matters
          && details.stream().allMatch(it -> it.kind() == Detail.Kind.CHANGE);
    }
  }

  /** Creates a timeline. Unless the game is described, it examines no event, and gets no rows. */
  Timeline(EventLoop loop, boolean isDescribed) {
    this.loop = loop;
    this.isDescribed = isDescribed;
  }

  /** Begins the next event. All details belong to it, until another event begins. */
  Event begin(Row.Kind kind, String title, String... nodes) {
    if (!isDescribed) {
      return current;
    }
    current = new Event(kind, List.of(nodes), loop.now(), title);
    if (++count <= MAX_EXAMINED) {
      events.add(current);
    }
    return current;
  }

  Event current() {
    return current;
  }

  /** Whether the current event may get a row, so that its details are worth finding out. */
  boolean isExamining() {
    return isDescribed && count <= MAX_EXAMINED;
  }

  void add(Detail.Kind kind, String text, SourceLocation line) {
    if (!isExamining()) {
      return;
    }
    current.matters |= !ROUTINE.contains(kind);
    if (current.details.size() < MAX_DETAILS
        || kind == Detail.Kind.CHANGE
        || !ROUTINE.contains(kind)) {
      current.details.add(new Detail(kind, Printable.text(text, MAX_CHARS), line));
    } else if (current.details.size() == MAX_DETAILS) {
      current.details.add(new Detail(Detail.Kind.LOG, "… and more", SourceLocation.NONE));
    }
  }

  void add(Detail.Kind kind, String text) {
    add(kind, text, SourceLocation.NONE);
  }

  /** Names the move that causes the next events. */
  void beginMove(Move move) {
    name = isDescribed ? move.toString() : "";
  }

  /** Turns the events since the previous call into rows. The first row gets the move's name. */
  void endMove() {
    events.removeIf(Event::isIdle);
    events.stream().limit(MAX_SHOWN).forEach(event -> event.isShown = true);
    events.stream()
        .skip(MAX_SHOWN)
        .filter(it -> it.matters)
        .limit(MAX_SHOWN)
        .forEach(Timeline::showWithCause);
    for (Event event : events) {
      if (event.isShown) {
        event.row = rows.size();
        rows.add(event.toRow(name));
        name = "";
      } else {
        markGap();
      }
      event.cause = null; // a chain of causes would keep every event in memory
    }
    if (count > MAX_EXAMINED) {
      markGap();
    }
    events.clear();
    name = "";
    count = 0;
  }

  private static void showWithCause(Event event) {
    event.isShown = true;
    if (event.cause != null) {
      event.cause.isShown = true;
    }
  }

  private void markGap() {
    if (rows.isEmpty() || rows.get(rows.size() - 1).kind() != GAP.kind()) {
      rows.add(GAP);
    }
  }

  List<Row> rows() {
    return List.copyOf(rows);
  }
}
