package glomers.exercises.backoff;

import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Option;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Solution of an exercise: 3c with retries that back off exponentially, with jitter. */
public final class BackoffBroadcast implements NodeProgram {
  private static final long FIRST_INTERVAL_MILLIS = 500;
  private static final long MAX_INTERVAL_MILLIS = 8_000;
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10); // accepts a slow reply

  private final Object lock = new Object();
  private final Set<Long> values = new LinkedHashSet<>(); // guarded by lock
  private final Set<Pending> unacked = ConcurrentHashMap.newKeySet();
  private Node node;
  private boolean flood; // whether every node relays a new value, or only its origin

  /** A value that a peer may not have. */
  private record Pending(long value, String peer) {}

  static void main(String[] args) {
    StdioNode.main(BackoffBroadcast::new, args);
  }

  @Override
  public String name() {
    return "backoff";
  }

  @Override
  public void start(Node node, List<String> args) {
    flood = Option.parse(name(), args, "--relay", "flood", "origin").equals("flood");
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    boolean isNew;
    synchronized (lock) {
      isNew = values.add(value);
    }
    node.reply(request, new BroadcastOk());
    unacked.remove(new Pending(value, request.src())); // a node that sends a value has it
    // With --relay origin, only the node that got the value from a client sends it.
    if (isNew && (flood || !node.peers().contains(request.src()))) {
      for (String peer : node.peers()) {
        if (!peer.equals(request.src())) {
          Pending pending = new Pending(value, peer);
          unacked.add(pending);
          sendUntilAcked(pending, FIRST_INTERVAL_MILLIS);
        }
      }
    }
  }

  /**
   * Sends the value to the peer, and again after ever longer intervals, until it is acknowledged.
   */
  private void sendUntilAcked(Pending pending, long intervalMillis) {
    if (unacked.contains(pending)) {
      node.rpc(pending.peer, new Broadcast(pending.value), BroadcastOk.class, RPC_TIMEOUT)
          .thenAccept(_ -> unacked.remove(pending));
      long wait = node.random().nextLong(intervalMillis / 2, intervalMillis + 1); // jitter
      long next = Math.min(2 * intervalMillis, MAX_INTERVAL_MILLIS); // backoff
      node.runLater(Duration.ofMillis(wait), () -> sendUntilAcked(pending, next));
    }
  }

  private void read(Request<Read> request) {
    List<Long> copy;
    synchronized (lock) {
      copy = List.copyOf(values);
    }
    node.reply(request, new ReadOk(copy));
  }

  /** Any node can send to any other, so Maelstrom's suggested topology is not used. */
  private void topology(Request<Topology> request) {
    node.reply(request, new TopologyOk());
  }
}
