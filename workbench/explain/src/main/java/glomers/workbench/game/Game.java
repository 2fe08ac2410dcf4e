package glomers.workbench.game;

import glomers.workbench.finding.Phrases;
import glomers.workbench.game.Move.Kind;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Position.Value;
import glomers.workbench.game.Position.Verdict;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.history.Operation;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Plays moves against a program. The same program and moves always give the same position. */
public final class Game {
  /** More timers than a game may have, so that its ending is never shortened. */
  static final int ALL_TIMERS = Integer.MAX_VALUE;

  /** How long a node may take to answer the read that shows what it holds during the game. */
  private static final long PEEK_NANOS = Scenario.seconds(1);

  private static final List<Move> CANDIDATES =
      Move.parseAll(
          "give n0; give n1; give n2; crash n0; crash n1; crash n2; deliver all; wait; wait long; end;"
              + "cut n0-n1; cut n0-n2; cut n1-n2; heal n0-n1; heal n0-n2; heal n1-n2");

  final Setup setup;
  List<Move> applied = List.of();
  private final Rules rules;
  final Table table;
  private final Timeline timeline;
  private final Links links;
  final List<String> crashes = new ArrayList<>();
  private Runnable afterMove = () -> {};
  private Optional<Verdict> verdict = Optional.empty();
  private int moves;
  private int drops;
  private Position last; // null unless play has created this game
  private Position present; // null until the game waits for late answers to its own reads

  /** Creates a game, which has rows and fields only if its timeline is described. */
  Game(Setup setup, Function<EventLoop, Timeline> recording, ProgramGuard guard) {
    this.setup = setup;
    rules = setup.rules();
    table = new Table(setup, recording, guard);
    timeline = table.timeline;
    links = table.links;
  }

  /**
   * Plays a game from its start. Thread-safe.
   *
   * @param listener gets all rows so far after each move
   */
  public static Game play(Setup setup, List<Move> moves, Consumer<List<Row>> listener) {
    ProgramGuard guard = new ProgramGuard();
    Game game = new Game(setup, Timeline::described, guard);
    game.afterMove = () -> listener.accept(game.timeline.rows());
    game.last = guard.run(() -> game.play(moves), overrun -> game.abandon(overrun.message()));
    return game;
  }

  /** Returns the position after the moves of {@link #play}. */
  public Position position() {
    return last;
  }

  boolean isWon() {
    return verdict().filter(it -> it.result() == Position.Result.WON).isPresent();
  }

  /** Plays moves, and returns the game as they leave it. */
  static Game replay(Setup setup, List<Move> moves, Function<EventLoop, Timeline> recording) {
    ProgramGuard guard = new ProgramGuard();
    Game game = new Game(setup, recording, guard);
    guard.run(
        () -> {
          game.apply(moves);
          return game;
        },
        overrun -> game.abandon(overrun.message()));
    return game;
  }

  /** Starts the nodes, and makes the moves. */
  void apply(List<Move> all) {
    applied = all;
    table.start();
    table.endMove();
    for (int i = 0; i < all.size() && table.halted().isEmpty(); i++) {
      play(all.get(i), i == all.size() - 1);
      afterMove.run();
    }
  }

  /** Ends the game after at most so many timers. Returns whether that has shortened its ending. */
  boolean end(int maxTimers) {
    Ending ending = new Ending(table, rules, crashes);
    verdict = Optional.of(ending.play(maxTimers));
    readIfOverLimit();
    return ending.isShortened();
  }

  private void readIfOverLimit() {
    table.readIfOverLimit(halted -> judge(List.of()).decideEarly(halted));
  }

  private Judge judge(List<Value> unanswered) {
    return new Judge(rules, table.clients.values(), unanswered, table.clients::read, crashes, "");
  }

  /** Returns what the final reads show to be wrong. */
  List<Judge.Breach> breaches() {
    return judge(table.clients.unanswered()).breaches();
  }

  /** Returns how the game has ended; empty if it goes on. */
  Optional<Verdict> verdict() {
    return table.halted().or(() -> verdict);
  }

  /** Returns the moves that can come next, except those that name a message. */
  List<Move> possible() {
    return CANDIDATES.stream().filter(move -> objection(move).isEmpty()).toList();
  }

  private Position play(List<Move> all) {
    apply(all);
    if (verdict().isPresent()) {
      return describe();
    }
    // A read can change a node, so the nodes are read only when all else has been recorded.
    Position position = describe();
    table.sendReads();
    table.settle();
    List<Position.Node> asked = rules.nodeIds().stream().map(this::node).toList();
    // A late answer counts, but whatever else happens meanwhile is in the game's future.
    present = position.with(asked, table.nodes.exceptions(), table.halted());
    table.pass(PEEK_NANOS, table.clients::haveAllReads);
    List<Position.Node> nodes = new ArrayList<>();
    asked.forEach(
        it -> nodes.add(new Position.Node(it.name(), table.clients.read(it.name()), it.fields())));
    return present.with(nodes, present.exceptions(), present.verdict());
  }

  private Position abandon(String reason) {
    table.halt(reason + ".");
    table.endMove();
    return present == null ? describe() : present;
  }

  private void play(Move move, boolean isLatest) {
    timeline.beginMove(move, isLatest);
    Optional<String> objection = objection(move);
    if (objection.isPresent()) {
      timeline.begin(Row.Kind.SKIPPED, "Skipped, because " + objection.get());
    } else {
      table.nodes.markFields();
      make(move);
    }
    moves++;
    table.settle();
    readIfOverLimit();
    table.endMove();
  }

  /** Returns why a move is impossible, in words that follow "because"; empty if it is possible. */
  private Optional<String> objection(Move move) {
    if (verdict().isPresent()) {
      return Optional.of("the game is over");
    } else if (Math.max(Move.NODES.indexOf(move.node()), Move.NODES.indexOf(move.peer()))
        >= rules.nodes()) {
      return Optional.of("this game has only " + Phrases.count(rules.nodes(), "node"));
    } else if (moves >= Rules.MAX_MOVES && move.kind() != Kind.END) {
      return Optional.of("a game has at most " + Rules.MAX_MOVES + " moves before its end");
    } else if (!rules.allows(move.kind())) {
      return Optional.of("this puzzle does not allow the move " + move.kind());
    }
    return Optional.ofNullable(obstacle(move));
  }

  /** Returns what in the position rules out a move that the rules allow; otherwise null. */
  private String obstacle(Move move) {
    List<Value> values = table.clients.values();
    return switch (move.kind()) {
      case GIVE ->
          values.size() < rules.values()
              ? null
              : "you may give only " + Phrases.count(rules.values(), "value");
      case DELIVER, DROP -> {
        if (move.kind() == Kind.DROP && drops == rules.drops()) {
          yield "this puzzle allows no further drop";
        }
        yield links.find(move).isPresent()
            ? null
            : "the message " + move.target() + " is not in flight";
      }
      case DELIVER_ALL -> links.size() > 0 ? null : "no message is in flight";
      case CUT -> links.isCut(move.node(), move.peer()) ? "that link is already cut" : null;
      case HEAL -> links.isCut(move.node(), move.peer()) ? null : "that link is not cut";
      case CRASH -> {
        if (crashes.size() == rules.crashes()) {
          yield "this puzzle allows no further crash";
        }
        boolean isProtected =
            rules.protectsOrigins()
                && values.stream().anyMatch(it -> it.origin().equals(move.node()));
        yield isProtected ? "this puzzle does not let the origin of a value crash" : null;
      }
      case WAIT, WAIT_LONG, END -> null;
    };
  }

  private void make(Move move) {
    String node = move.node();
    switch (move.kind()) {
      case GIVE -> {
        String value = Long.toString(table.clients.nextValue());
        Timeline.Event event =
            timeline.begin(Row.Kind.GIVE, "A client gives " + value + " to " + node, node);
        event.carried = List.of(value);
        table.deliver(table.clients.give(node));
      }
      case DELIVER -> table.deliver(List.of(links.find(move).orElseThrow()));
      case DELIVER_ALL -> table.deliver(links.inFlight());
      case DROP -> {
        drops++;
        links.drop(links.find(move).orElseThrow());
      }
      case CUT -> links.cut(node, move.peer());
      case HEAL -> links.heal(node, move.peer());
      case WAIT -> waitForTimer();
      case WAIT_LONG -> {
        timeline.begin(Row.Kind.WAIT, "You wait for two minutes, in which the uncut links work");
        table.setDelivering(true);
        table.pass(Table.TWO_MINUTES, () -> false);
        table.setDelivering(false);
      }
      case CRASH -> {
        crashes.add(node);
        table.crash(node);
      }
      case END -> end(ALL_TIMERS);
    }
  }

  private void waitForTimer() {
    Timeline.Event waiting = timeline.begin(Row.Kind.WAIT, "Time passes");
    long begin = table.now();
    long sent = table.sent();
    table.pass(Table.TWO_MINUTES, () -> table.sent() > sent);
    if (table.halted().isEmpty()) {
      waiting.title =
          table.sent() > sent
              ? "You wait for " + Operation.seconds(table.now() - begin) + " s"
              : "You wait for two minutes, and no timer sends anything";
    }
  }

  private Position describe() {
    return new Position(
        timeline.rows(),
        links.arrows(),
        rules.nodeIds().stream().map(this::node).toList(),
        table.clients.values(),
        links.describeFlight(),
        possible().stream().map(Move::toString).toList(),
        table.hasTimer(),
        table.nodes.exceptions(),
        verdict());
  }

  private Position.Node node(String name) {
    return new Position.Node(name, table.clients.read(name), table.nodes.fields(name));
  }
}
