package glomers.workbench.game;

import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.workbench.finding.Phrases;
import glomers.workbench.game.Move.Kind;
import glomers.workbench.game.Position.Field;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Position.Value;
import glomers.workbench.game.Position.Verdict;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.history.Operation;
import glomers.workbench.program.LoadedProgram;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Plays moves against a program. The same program and moves always give the same position. */
public final class Game {
  /** The longest {@code wait}, and the time that the program gets after {@code end}. */
  private static final long TWO_MINUTES = Scenario.seconds(120);

  /** How long a node may take to answer the read that shows what it holds during the game. */
  private static final long PEEK_NANOS = Scenario.seconds(1);

  private static final List<Move> CANDIDATES =
      Move.parseAll(
          "give n0; give n1; give n2; crash n0; crash n1; crash n2; deliver all; wait; end;"
              + "cut n0-n1; cut n0-n2; cut n1-n2; heal n0-n1; heal n0-n2; heal n1-n2");

  private final ProgramGuard guard = new ProgramGuard();
  private final Rules rules;
  private final Table table;
  private final Timeline timeline;
  private final Links links;
  private final List<String> crashes = new ArrayList<>();
  private final Map<String, Map<String, String>> fieldsBefore = new LinkedHashMap<>(); // by node
  private Optional<Verdict> verdict = Optional.empty();
  private String playing = ""; // the move whose events have no rows yet
  private int moves;
  private Position present; // null until the game waits for late answers to its own reads

  private Game(Supplier<NodeProgram> program, List<String> args, Rules rules) {
    this.rules = rules;
    table = new Table(program, args, guard);
    timeline = table.timeline;
    links = table.links;
  }

  /**
   * Plays a game from its start. If a program with pooled classes fails, the game is repeated with
   * a class loader for each node. Thread-safe.
   */
  public static Position play(
      Supplier<NodeProgram> program, List<String> args, Rules rules, List<Move> moves) {
    Game game = new Game(program, args, rules);
    Position position =
        game.guard.run(() -> game.play(moves), overrun -> game.abandon(overrun.text()));
    boolean isClean =
        position.exceptions().isEmpty()
            && (position.verdict().isEmpty() || position.hasResult(Result.NOT_WON));
    return !isClean && program instanceof LoadedProgram loaded && loaded.isPooled()
        ? play(loaded::reference, args, rules, moves)
        : position;
  }

  private Position play(List<Move> all) {
    table.start();
    endMove();
    for (int i = 0; i < all.size() && table.halted().isEmpty(); i++) {
      play(all.get(i));
    }
    if (verdict.isPresent() || table.halted().isPresent()) {
      return position();
    }
    // A read can change a node, so the nodes are read only when all else has been recorded.
    Position position = position();
    sendReads();
    table.settle();
    List<Position.Node> asked = Move.NODES.stream().map(this::node).toList();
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
    endMove();
    return present == null ? position() : present;
  }

  private void play(Move move) {
    playing = move.toString();
    Optional<String> objection = objection(move);
    if (objection.isPresent()) {
      timeline.begin(Row.Kind.SKIPPED, "Skipped, because " + objection.get());
    } else {
      Move.NODES.forEach(node -> fieldsBefore.put(node, table.nodes.fields(node)));
      apply(move);
    }
    moves++;
    endMove();
  }

  private void endMove() {
    table.settle();
    timeline.endMove(playing);
    links.endMove();
    playing = "";
  }

  /** Returns why a move is impossible, in words that follow "because"; empty if it is possible. */
  private Optional<String> objection(Move move) {
    if (verdict.isPresent() || table.halted().isPresent()) {
      return Optional.of("the game is over");
    } else if (moves >= Rules.MAX_MOVES && move.kind() != Kind.END) {
      return Optional.of("a game has at most " + Rules.MAX_MOVES + " moves before its end");
    } else if (!rules.allows(move.kind())) {
      return Optional.of("this puzzle does not allow the move " + move.kind());
    }
    return Optional.ofNullable(obstacle(move));
  }

  /** Returns what in the position rules out a move that the rules allow; otherwise null. */
  private String obstacle(Move move) {
    List<String> origins = table.clients.values().stream().map(Value::origin).toList();
    return switch (move.kind()) {
      case GIVE ->
          origins.size() < rules.values()
              ? null
              : "you may give only " + Phrases.count(rules.values(), "value");
      case DELIVER, DROP ->
          links.find(move).isPresent()
              ? null
              : "the message " + move.target() + " is not in flight";
      case DELIVER_ALL -> links.size() > 0 ? null : "no message is in flight";
      case CUT -> links.isCut(move.node(), move.peer()) ? "that link is already cut" : null;
      case HEAL -> links.isCut(move.node(), move.peer()) ? null : "that link is not cut";
      case CRASH -> {
        if (crashes.size() == rules.crashes()) {
          yield "this puzzle allows no further crash";
        }
        boolean isProtected = rules.protectsOrigins() && origins.contains(move.node());
        yield isProtected ? "this puzzle does not let the origin of a value crash" : null;
      }
      case WAIT, END -> null;
    };
  }

  private void apply(Move move) {
    String node = move.node();
    switch (move.kind()) {
      case GIVE -> {
        timeline.begin(
            Row.Kind.GIVE, "A client gives " + table.clients.nextValue() + " to " + node, node);
        table.deliver(table.clients.give(node));
      }
      case DELIVER -> table.deliver(List.of(links.find(move).orElseThrow()));
      case DELIVER_ALL -> table.deliver(links.inFlight(any -> true));
      case DROP -> links.drop(links.find(move).orElseThrow());
      case CUT -> links.cut(node, move.peer());
      case HEAL -> links.heal(node, move.peer());
      case WAIT -> waitForTimer();
      case CRASH -> {
        crashes.add(node);
        table.crash(node);
      }
      case END -> end();
    }
  }

  private void waitForTimer() {
    Timeline.Event waiting = timeline.begin(Row.Kind.WAIT, "Time passes");
    long begin = table.now();
    long sent = table.sent();
    table.pass(TWO_MINUTES, () -> table.sent() > sent);
    if (table.halted().isEmpty()) {
      waiting.title =
          table.sent() > sent
              ? "You wait for " + Operation.seconds(table.now() - begin) + " s"
              : "You wait for two minutes, and no timer sends anything";
    }
  }

  private void end() {
    timeline.begin(
        Row.Kind.END, "From here on, the network is perfect. The program has two minutes");
    table.makePerfect();
    table.pass(TWO_MINUTES, () -> false);
    endMove();
    List<String> rescues = Rescues.in(timeline.rows(), links.arrows());
    List<Value> values = table.clients.values();
    long timers = table.nodes.firedTimers();
    long sent = table.sentBetweenNodes();
    sendReads();
    table.pass(TWO_MINUTES, table.clients::haveAllReads);
    // A read may itself start a repair, which comes too late for that read.
    boolean wasBusy = table.sentBetweenNodes() > sent || table.nodes.firedTimers() > timers;
    Judge.Outlook outlook =
        table.nodes.drainTimers()
            ? Judge.Outlook.TIMER_LEFT
            : wasBusy ? Judge.Outlook.UNKNOWN : Judge.Outlook.NOTHING_LEFT;
    Judge judge = new Judge(values, table.clients::read, crashes, outlook);
    verdict = Optional.of(judge.decide(rules.goal(), rescues));
  }

  private void sendReads() {
    for (int i = 0; i < Move.NODES.size() && table.halted().isEmpty(); i++) {
      String node = Move.NODES.get(i);
      timeline.begin(Row.Kind.READ, "A client reads " + node, node);
      table.deliver(table.clients.request(node, new Body.Read()));
    }
  }

  private Position position() {
    return new Position(
        timeline.rows(),
        links.arrows(),
        Move.NODES.stream().map(this::node).toList(),
        table.clients.values(),
        links.describeFlight(),
        CANDIDATES.stream().filter(move -> objection(move).isEmpty()).map(Move::toString).toList(),
        table.nodes.exceptions(),
        table.halted().or(() -> verdict));
  }

  private Position.Node node(String name) {
    Map<String, String> before = fieldsBefore.getOrDefault(name, Map.of());
    List<Field> fields = new ArrayList<>();
    table
        .nodes
        .fields(name)
        .forEach(
            (field, text) -> fields.add(new Field(field, text, before.getOrDefault(field, text))));
    return new Position.Node(name, table.clients.read(name), fields);
  }
}
