package glomers.exercises.linearizable;

import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Nodes that behave like one server. A node answers reads only while it knows that every node has
 * all of its values, so a partition, or a steady stream of new values, makes its clients wait.
 */
public final class LinearizableBroadcast implements NodeProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10); // accepts a slow reply

  private final Set<Long> values = new LinkedHashSet<>(); // guarded by this
  private final Set<Long> inDoubt = new HashSet<>(); // some node may lack these; guarded by this
  private final List<Request<Read>> heldReads = new ArrayList<>(); // guarded by this
  private Node node;

  /** The origin asks a peer to store a value. */
  record Store(long value) implements Body {}

  /** The origin tells a peer that every node has a value. */
  record Everywhere(long value) implements Body {}

  /** Acknowledges either message. */
  record Ack() implements Body {}

  /** A message, the peers that have not acknowledged it, and what to do once all of them have. */
  private record Round(Body message, Set<String> peers, Runnable then) {}

  static void main(String[] args) {
    StdioNode.main(LinearizableBroadcast::new, args);
  }

  @Override
  public String name() {
    return "linearizable";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Store.class, this::store);
    node.on(Everywhere.class, this::everywhere);
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    add(value);
    tellPeers(
        new Store(value),
        () -> {
          node.reply(request, new BroadcastOk());
          settle(value);
          tellPeers(new Everywhere(value), () -> {});
        });
  }

  private synchronized void read(Request<Read> request) {
    heldReads.add(request);
    answerReads();
  }

  private synchronized void store(Request<Store> request) {
    add(request.body().value());
    node.reply(request, new Ack());
  }

  private synchronized void everywhere(Request<Everywhere> request) {
    settle(request.body().value());
    node.reply(request, new Ack());
  }

  /** Stores a value. A late second copy must not put a settled value in doubt again. */
  private void add(long value) {
    if (values.add(value)) {
      inDoubt.add(value);
    }
  }

  private void settle(long value) {
    inDoubt.remove(value);
    answerReads();
  }

  private void answerReads() {
    if (inDoubt.isEmpty()) {
      heldReads.forEach(read -> node.reply(read, new ReadOk(List.copyOf(values))));
      heldReads.clear();
    }
  }

  private void tellPeers(Body message, Runnable then) {
    Round round = new Round(message, new HashSet<>(node.peers()), then);
    node.peers().forEach(peer -> sendUntilAcked(round, peer));
    if (node.peers().isEmpty()) {
      then.run();
    }
  }

  private synchronized void sendUntilAcked(Round round, String peer) {
    if (round.peers.contains(peer)) {
      node.rpc(peer, round.message, Ack.class, RPC_TIMEOUT)
          .thenAccept(_ -> acknowledged(round, peer));
      node.runLater(RETRY_INTERVAL, () -> sendUntilAcked(round, peer));
    }
  }

  private synchronized void acknowledged(Round round, String peer) {
    if (round.peers.remove(peer) && round.peers.isEmpty()) {
      round.then.run();
    }
  }
}
