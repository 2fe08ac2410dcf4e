package glomers.workbench.game;

import glomers.common.protocol.Body;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.game.Position.Result;
import glomers.workbench.game.Position.Row;
import glomers.workbench.game.Position.Verdict;
import glomers.workbench.guard.ProgramGuard;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.run.watch.ProtocolMonitor;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Connects the nodes, links and clients of a game, and keeps its clock. It halts the game if the
 * program can't continue, or exceeds a limit. The limits count events and bytes instead of time, so
 * they are the same on every machine. Confined to the simulation's thread.
 */
final class Table implements Cluster.Listener {
  /** The longest wait, and the time that the program gets after {@code end}. */
  static final long TWO_MINUTES = Scenario.seconds(120);

  /** Limits the messages in flight, and those that arrive by themselves at one instant. */
  private static final int MAX_MESSAGES = 50_000;

  // These two leave room for nodes that gossip every millisecond during the last two minutes.
  private static final long MAX_EVENTS = 3_000_000;
  private static final long MAX_BYTES = 128 << 20;
  private static final int MAX_BODY_BYTES = 1 << 20;

  private static final String ENDLESS =
      "Messages kept causing more messages while the clock stood still. A correct program may do that, for example if it gossips again at each reply.";

  private final EventLoop loop = EventLoop.virtual();
  private final Scenario scenario;
  final Timeline timeline;
  final Links links;
  final Clients clients;
  final Nodes nodes;
  private Optional<Verdict> halt = Optional.empty();
  private boolean isOverLimit; // whether a limit has halted the game, and no node was read since
  private boolean isDelivering; // whether messages arrive without the player's help
  private long sent;
  private long bytes;
  private long history; // a hash of what the nodes have received, in its order

  Table(Setup setup, Function<EventLoop, Timeline> recording, ProgramGuard guard) {
    scenario = setup.scenario();
    timeline = recording.apply(loop);
    links = new Links(timeline);
    clients = new Clients(timeline);
    nodes = new Nodes(setup.program(), setup.args(), scenario, loop, guard, timeline);
  }

  void start() {
    nodes.start(this);
    for (String node : scenario.nodeIds()) {
      timeline.begin(Row.Kind.START, node + " starts", node);
      setUp(node);
    }
  }

  void crash(String node) {
    timeline
        .begin(Row.Kind.CRASH, node + " crashes, loses its memory, and restarts", node)
        .marks
        .add(Position.Mark.CRASH);
    nodes.restart(node);
    setUp(node);
  }

  private void setUp(String node) {
    deliver(clients.request(node, new Body.Init(node, scenario.nodeIds())));
    deliver(
        clients.request(
            node, new Body.Topology(scenario.topology().neighbours(scenario.nodeIds()))));
  }

  /** Hands a message to its node, in the timeline's current event. */
  void deliver(Packet packet) {
    if (halt.isEmpty()) {
      history = mix(mix(withClock(history), packet.dest().hashCode()), packet.type().hashCode());
      nodes.deliver(packet);
    }
  }

  void deliver(List<Links.Message> messages) {
    for (int i = 0; i < messages.size() && halt.isEmpty(); i++) {
      links.arrive(messages.get(i));
      history = mix(withClock(history), messages.get(i).number);
      nodes.deliver(messages.get(i).packet);
    }
  }

  /** Lets a client read each node. */
  void sendReads() {
    for (String node : scenario.nodeIds()) {
      if (halt.isEmpty()) {
        sendRead(node);
      }
    }
  }

  private void sendRead(String node) {
    timeline.begin(Row.Kind.READ, "A client reads " + node, node);
    nodes.deliver(clients.askToRead(node));
  }

  /** Lets what is due happen, and turns the events since the previous call into rows. */
  void endMove() {
    settle();
    timeline.endMove();
    links.endMove();
  }

  /** Sets whether messages on uncut links arrive at once, instead of waiting for the player. */
  void setDelivering(boolean isOn) {
    isDelivering = isOn;
  }

  /**
   * Runs what needs neither time nor the player: timers that are due, and messages that arrive by
   * themselves. A message from a node to itself never enters the network.
   */
  void settle() {
    for (int count = 0; halt.isEmpty(); ) {
      loop.runUntil(loop.now());
      List<Links.Message> due = isDelivering ? links.inFlight() : links.looped();
      count += due.size();
      if (due.isEmpty()) {
        return;
      } else if (count > 2 * MAX_MESSAGES) {
        exceed(ENDLESS);
      }
      deliver(due);
    }
  }

  /** Lets time pass, from one timer to the next, until a condition holds or the time is up. */
  void pass(long nanos, BooleanSupplier isDone) {
    long deadline = loop.now() + nanos;
    settle();
    while (halt.isEmpty() && !isDone.getAsBoolean() && loop.now() < deadline) {
      long before = sent;
      loop.runUntil(Math.min(deadline, loop.nextTime()));
      if (sent > before) {
        settle();
      }
      checkSize();
    }
  }

  boolean hasTimer() {
    return loop.nextTime() < Long.MAX_VALUE;
  }

  long now() {
    return loop.now();
  }

  /** Returns how many messages and timers the game has used. */
  long work() {
    return loop.events() + sent;
  }

  /** Returns how many messages the nodes have sent, to anybody. */
  long sent() {
    return sent;
  }

  /**
   * Returns a hash of all that decides the rest of the game, except for the cut links. It needs no
   * look into the nodes: if they have received the same messages in the same order, at the same
   * times and between the same timers, then their fields, timers and disks are the same, too.
   */
  long state() {
    long state = withClock(history);
    for (Links.Message message : links.inFlight()) {
      state = mix(state, message.number);
    }
    return state;
  }

  private long withClock(long hash) {
    return mix(mix(hash, loop.now()), nodes.firedTimers());
  }

  /** Adds a number to a hash. */
  static long mix(long hash, long number) {
    return new SplittableRandom(31 * hash + number).nextLong();
  }

  @Override
  public void sent(String node, Packet packet, long time) {
    sent++;
    if (NodeNames.isClient(packet.dest())) {
      clients.receive(packet);
    } else if (halt.isPresent()) {
      return;
    } else if (NodeNames.isService(packet.dest())) {
      halt(
          new Verdict(
              Result.REFUSED,
              "The program calls the service "
                  + packet.dest()
                  + ", but the game has no services."));
    } else if (!scenario.nodeIds().contains(packet.dest())) {
      halt(ProtocolMonitor.ofUnknown(node, packet.dest(), packet.text()));
    } else {
      // One huge body uses up the whole allowance, before its successors can fill the heap.
      bytes += packet.heldBytes() > MAX_BODY_BYTES ? MAX_BYTES : packet.heldBytes();
      links.send(packet, timeline.caller());
      nodes.sends(packet);
      checkSize();
    }
  }

  private void checkSize() {
    if (links.size() > MAX_MESSAGES) {
      exceed("More than " + MAX_MESSAGES + " messages are in flight, which is the game's limit.");
    } else if (bytes > MAX_BYTES) {
      exceed("The program's messages have grown too large for the game.");
    } else if (work() > MAX_EVENTS) {
      exceed("The program has used more messages and timers than the game allows.");
    }
  }

  @Override
  public void add(Finding finding) {
    if (finding.has(FindingKind.Trait.ENDS)) {
      halt(finding.message() + ".");
    }
  }

  private void exceed(String limit) {
    isOverLimit |= halt.isEmpty();
    halt(limit);
  }

  /**
   * If a limit has just halted the game, reads the nodes, which still work. No time passes, so only
   * immediate answers count.
   *
   * @param judge gets the verdict so far, and returns the final one
   */
  void readIfOverLimit(UnaryOperator<Verdict> judge) {
    if (isOverLimit) {
      isOverLimit = false;
      endMove();
      scenario.nodeIds().forEach(this::sendRead);
      halt = halt.map(judge);
    }
  }

  /** Ends the game without a winner. */
  void halt(String reason) {
    halt(new Verdict(Result.NOT_JUDGED, reason));
  }

  /** Ends the game early. The first verdict counts. */
  private void halt(Verdict verdict) {
    halt = halt.or(() -> Optional.of(verdict));
    loop.stop();
  }

  Optional<Verdict> halted() {
    return halt;
  }
}
