package glomers.workbench.learn.steps;

import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.workbench.cluster.SmallCluster;
import glomers.workbench.guard.ProgramGuard;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/**
 * One node, and two peers that send it the same values, as they do when a value floods a network.
 * What nodes send each other is free, so the messages come from the program itself: clients
 * broadcast all values to each peer. Only messages to the one node arrive. Used once.
 */
final class SameValues implements SmallCluster.Surroundings {
  /** Enough to show how a program compares values: those above 127 are objects of their own. */
  private static final int VALUES = 500;

  private static final int MOST_TASKS = 20_000;

  /** How long a program may wait before it sends or answers. */
  private static final int MOST_MILLIS = 1_000;

  private static final String RECEIVER = "n0";
  private static final String CLIENT = "c0";

  private final ProgramGuard guard;
  private final SmallCluster cluster;
  private final Set<String> heard = new HashSet<>(); // who sent something to the receiver
  private Optional<Body.ReadOk> read = Optional.empty();

  private SameValues(Supplier<NodeProgram> program, List<String> args, ProgramGuard guard) {
    this.guard = guard;
    cluster = new SmallCluster(program, args, 3, MOST_TASKS, guard, this);
  }

  /** A value that a read shows twice after the peers sent all values one after another. */
  static Optional<Long> shownTwice(Supplier<NodeProgram> program, List<String> args) {
    ProgramGuard guard = new ProgramGuard();
    return guard.run(
        () -> new SameValues(program, args, guard).shownTwice(),
        overrun -> Optional.empty()); // another step names code that does not end
  }

  private Optional<Long> shownTwice() {
    for (String peer : List.of("n1", "n2")) {
      for (int value = 0; value < VALUES; value++) {
        ask(peer, 1 + value, new Body.Broadcast(value));
      }
      for (int i = 0; i < MOST_MILLIS && !heard.contains(peer); i++) {
        cluster.advance(1);
      }
      cluster.advance(1); // what it sent arrives
    }
    ask(RECEIVER, 1, new Body.Read());
    for (int i = 0; i < MOST_MILLIS && read.isEmpty(); i++) {
      cluster.advance(1);
    }
    Set<Long> seen = new HashSet<>();
    return read.stream()
        .flatMap(all -> all.messages().stream())
        .filter(value -> !seen.add(value))
        .findFirst();
  }

  private void ask(String node, long id, Body body) {
    cluster.run(cluster.arrival(Message.request(CLIENT, node, id, body)));
  }

  @Override
  public OptionalLong latency(Message message) {
    if (!message.dest().equals(RECEIVER)) {
      return OptionalLong.empty();
    }
    heard.add(message.src());
    return OptionalLong.of(0);
  }

  @Override
  public void reply(Message message) {
    if (message.body() instanceof Body.ReadOk all) {
      read = Optional.of(all);
    }
  }

  @Override
  public void run(SmallCluster.NodeTask task) {
    guard.call(task::node, task::words, task.code());
  }
}
