package glomers.workbench.game;

import glomers.common.node.NodeProgram;
import glomers.workbench.finding.Phrases;
import glomers.workbench.finding.SourceLocation;
import glomers.workbench.game.Position.Detail;
import glomers.workbench.game.Position.Mark;
import glomers.workbench.game.Position.Row;
import glomers.workbench.guard.ProgramFrames;
import glomers.workbench.history.Operation;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.text.Printable;
import glomers.workbench.trace.LineWatcher;
import glomers.workbench.trace.LineWatcher.Note;
import glomers.workbench.trace.LineWatcher.Watch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * Records the events of a game, and chooses those that become rows. One move can cause a million
 * events, so each move shows only its first ones, and the later ones that matter. Retries that
 * repeat earlier rows are left out, too. Not thread-safe.
 */
final class Timeline {
  /** How many of a move's events are examined, which takes a snapshot for each. */
  private static final int MAX_EXAMINED = 20_000;

  /** How many of a move's first events are shown, and how many of the later ones. */
  private static final int MAX_SHOWN = 24;

  /** How many equal retries are shown before further ones are left out. */
  private static final int MAX_ALIKE = 2;

  /** How many events are kept for an explanation. Beyond that, only those with a row are. */
  private static final int MAX_KEPT = 50_000;

  private static final int MAX_FOLDED = 40;
  private static final int MAX_DETAILS = 12;
  private static final int MAX_CHARS = 300;
  private static final Set<Detail.Kind> ROUTINE =
      Set.of(
          Detail.Kind.CHANGE,
          Detail.Kind.SEND,
          Detail.Kind.LOSS,
          Detail.Kind.DISK,
          Detail.Kind.LOG);

  private final EventLoop loop;
  private final int lastExamined; // the number of the last event whose details are wanted
  private final IntFunction<Optional<Watch>> watches; // by the event's number
  private final List<Event> kept = new ArrayList<>(); // of all moves
  private Optional<Watch> running = Optional.empty();
  private int numbers;
  private final List<Row> rows = new ArrayList<>();
  private final List<Event> events = new ArrayList<>(); // of the current move
  private final Map<List<?>, Integer> shown = new LinkedHashMap<>(); // by the events' likeness
  private Event current = new Event(Row.Kind.START, List.of(), 0, "");
  private String name = ""; // of the current move, until it has a row
  private boolean showsRepeats; // whether the current move is shown in full
  private int count; // of the current move's events

  /** Something that happened. It gets a row only when its move is over. */
  static final class Event {
    final Row.Kind kind;
    final List<String> nodes;
    private final long time;
    final List<Detail> details = new ArrayList<>();
    final List<String> gains = new ArrayList<>();
    final Set<Mark> marks = EnumSet.noneOf(Mark.class);
    List<String> carried = List.of();
    final Set<List<String>> sentValues = new LinkedHashSet<>(); // pairs of a value and its receiver
    // Pairs of a value in a lost message and each end of its link. "" stands for no value.
    final Set<List<String>> lostValues = new LinkedHashSet<>();
    int number; // counts the game's examined events
    int origin = -1; // the number of the event that sent its message, or set its timer
    SourceLocation line = SourceLocation.NONE; // where its timer was set
    String peer = ""; // the sender of its message, or the node whose reply has timed out
    String title;
    Event cause; // the event that sent the message which arrives here; otherwise null
    boolean matters; // whether it changed more than a counter, answered a client, or threw
    boolean isShown;
    int row = -1; // once its move is over, the index of its row, or of the gap that stands for it
    int undelivered; // how many of the messages that it sent have not arrived
    private String lastSent = ""; // what the last detail sends, if it is a send
    private final Set<String> lastReceivers = new LinkedHashSet<>(); // of that send

    private Event(Row.Kind kind, List<String> nodes, long time, String title) {
      this.kind = kind;
      this.nodes = nodes;
      this.time = time;
      this.title = title;
    }

    /** Returns its row. The changes come first, but never seem to precede a sync. */
    private Row toRow(String move) {
      List<Detail> sorted = new ArrayList<>(details);
      int lastOfDisk = details.stream().map(Detail::kind).toList().lastIndexOf(Detail.Kind.DISK);
      sorted
          .subList(lastOfDisk + 1, details.size())
          .sort(Comparator.comparing(detail -> detail.kind() != Detail.Kind.CHANGE));
      return toRow(move, sorted, List.of());
    }

    Row toRow(String move, List<Detail> shown, List<Row> folded) {
      String seconds =
          kind == Row.Kind.SKIPPED || kind == Row.Kind.OMITTED ? "" : Operation.seconds(time);
      return new Row(
          kind,
          move,
          nodes,
          seconds,
          title,
          List.copyOf(shown),
          List.copyOf(gains),
          carried,
          List.copyOf(marks),
          folded);
    }

    /** Returns what all repeats of this event have in common. Their counters may differ. */
    private List<?> likeness() {
      return List.of(
          title, details.stream().filter(it -> it.kind() != Detail.Kind.CHANGE).toList());
    }

    /** Whether nobody caused it, and it did nothing worth a row. */
    private boolean isIdle() {
      return (kind == Row.Kind.TIMER || kind == Row.Kind.START)
          && !matters
          && details.stream().allMatch(it -> it.kind() == Detail.Kind.CHANGE);
    }
  }

  private Timeline(EventLoop loop, int lastExamined, IntFunction<Optional<Watch>> watches) {
    this.loop = loop;
    this.lastExamined = lastExamined;
    this.watches = watches;
  }

  /** Creates a timeline that examines no event, and gets no rows. */
  static Timeline undescribed(EventLoop loop) {
    return new Timeline(loop, -1, _ -> Optional.empty());
  }

  static Timeline described(EventLoop loop) {
    return new Timeline(loop, Integer.MAX_VALUE, _ -> Optional.empty());
  }

  /** Creates a described timeline in which some events tell what each line of the program did. */
  static Timeline watching(EventLoop loop, LineWatcher watcher, List<Integer> numbers) {
    return new Timeline(
        loop,
        numbers.stream().reduce(0, Math::max),
        number ->
            Optional.of(watcher).filter(_ -> numbers.contains(number)).map(LineWatcher::watch));
  }

  /** Runs a node's code, and returns whether the current event has recorded its lines. */
  boolean run(String node, Runnable code) {
    running = watches.apply(current.number);
    running.ifPresentOrElse(watch -> watch.run(node, code), code);
    addNotes();
    boolean isWatched = running.isPresent();
    running = Optional.empty();
    return isWatched;
  }

  /** Names the instance whose code is about to run. */
  void follow(NodeProgram instance) {
    running.ifPresent(watch -> watch.follow(instance));
  }

  private void addNotes() {
    for (Note note : running.map(Watch::takeNotes).orElse(List.of())) {
      Detail.Kind kind = note.isChange() ? Detail.Kind.CHANGE : Detail.Kind.CONDITION;
      current.lastSent = "";
      current.details.add(new Detail(kind, Printable.text(note.text(), MAX_CHARS), note.line()));
    }
  }

  /** Returns the program's line that is running, if the current event is examined. */
  SourceLocation caller() {
    return isExamining() ? ProgramFrames.locationOf(new Throwable()) : SourceLocation.NONE;
  }

  /** Begins the next event. All details belong to it, until another event begins. */
  Event begin(Row.Kind kind, String title, String... nodes) {
    if (numbers > lastExamined) {
      return current;
    }
    if (++count <= MAX_EXAMINED + 1) { // one event stands for all that are not examined
      current =
          new Event(isExamining() ? kind : Row.Kind.OMITTED, List.of(nodes), loop.now(), title);
      current.number = ++numbers;
      events.add(current);
    }
    return current;
  }

  Event current() {
    return current;
  }

  /** Whether the whole game is described, as opposed to some of its events or none. */
  boolean isDescribed() {
    return lastExamined == Integer.MAX_VALUE;
  }

  /** Whether the current event may get a row, so that its details are worth finding out. */
  boolean isExamining() {
    return numbers <= lastExamined && count <= MAX_EXAMINED;
  }

  void add(Detail.Kind kind, String text, SourceLocation line) {
    if (!isExamining()) {
      return;
    }
    addNotes();
    current.lastSent = "";
    current.matters |= !ROUTINE.contains(kind);
    if (current.details.size() < MAX_DETAILS
        || running.isPresent()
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

  /**
   * Adds that a node sends something. Sends that differ only in their receiver share a detail.
   *
   * @param isAbbreviated whether {@code what} omits a part, so that different sends may look alike
   */
  void addSend(String what, boolean isAbbreviated, String dest, SourceLocation line) {
    addNotes();
    List<Detail> details = current.details;
    Detail last = what.equals(current.lastSent) ? details.getLast() : null;
    if (last != null && last.line().equals(line) && !current.lastReceivers.contains(dest)) {
      details.set(details.size() - 1, new Detail(last.kind(), last.text() + " and " + dest, line));
    } else {
      add(Detail.Kind.SEND, what + " to " + dest, line);
      current.lastSent = details.size() < MAX_DETAILS && !isAbbreviated ? what : "";
      current.lastReceivers.clear();
    }
    current.lastReceivers.add(dest);
  }

  /**
   * Names the move that causes the next events.
   *
   * @param isLatest whether the player has just made it, and so wants to see even its repeats
   */
  void beginMove(Move move, boolean isLatest) {
    name = numbers <= lastExamined ? move.toString() : "";
    showsRepeats = isLatest;
  }

  /** Turns the events since the previous call into rows. The first row gets the move's name. */
  void endMove() {
    List<Event> all = List.copyOf(events);
    events.removeIf(Event::isIdle);
    choose();
    all.stream().filter(it -> it.isShown || kept.size() < MAX_KEPT).forEach(kept::add);
    List<Event> hidden = new ArrayList<>();
    for (Event event : events) {
      if (event.isShown) {
        addGap(hidden);
        rows.add(event.toRow(name));
        name = "";
      } else {
        hidden.add(event);
      }
      event.row = event.isShown ? rows.size() - 1 : rows.size();
      event.cause = null; // a chain of causes would keep every event in memory
    }
    addGap(hidden);
    events.clear();
    name = "";
    count = 0;
  }

  /** Decides which events get a row. The first always does, because it names the move. */
  private void choose() {
    int room = MAX_SHOWN;
    int roomForLater = MAX_SHOWN;
    for (Event event : events) {
      boolean isWanted = showsRepeats || room == MAX_SHOWN || !isRepeat(event);
      if (room > 0 && isWanted && event.kind != Row.Kind.OMITTED) {
        room--;
        event.isShown = true;
        shown.merge(event.likeness(), 1, Integer::sum);
      } else {
        event.isShown = !event.gains.isEmpty() || (event.matters && roomForLater-- > 0);
      }
      if (event.isShown && event.matters && event.cause != null && event.cause.row < 0) {
        event.cause.isShown = true;
      }
    }
  }

  private boolean isRepeat(Event event) {
    return (event.kind == Row.Kind.TIMER || event.kind == Row.Kind.ARRIVAL)
        && !event.matters
        && shown.getOrDefault(event.likeness(), 0) >= MAX_ALIKE;
  }

  /** Adds a row that stands for some events, if there are any, and forgets them. */
  private void addGap(List<Event> hidden) {
    if (!hidden.isEmpty()) {
      String repeats =
          hidden.size() == 1
              ? "One event repeats an earlier one"
              : Phrases.count(hidden.size(), "event") + " repeat earlier ones";
      String title =
          hidden.stream().allMatch(this::isRepeat) ? repeats : "Some events are not shown";
      List<Row> folded =
          hidden.stream()
              .filter(it -> it.kind != Row.Kind.OMITTED)
              .limit(MAX_FOLDED)
              .map(it -> it.toRow(""))
              .toList();
      rows.add(new Event(Row.Kind.OMITTED, List.of(), 0, title).toRow("", List.of(), folded));
      hidden.clear();
    }
  }

  /** Returns the events of the finished moves, including idle ones. */
  List<Event> events() {
    return kept;
  }

  List<Row> rows() {
    return List.copyOf(rows);
  }
}
