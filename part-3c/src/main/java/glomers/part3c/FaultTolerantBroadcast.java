package glomers.part3c;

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

/** Challenge 3c: a network that fails. A node resends a value until each peer acknowledges it. */
public final class FaultTolerantBroadcast implements NodeProgram {
  // A short interval resends a lost message soon. A long timeout still accepts a slow reply.
  // If both were 500 ms, a peer that takes 600 ms to answer would be sent the value forever.
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);

  private final Object lock = new Object();
  private final Set<Long> values = new LinkedHashSet<>(); // guarded by lock
  private final Set<Pending> unacked = ConcurrentHashMap.newKeySet();
  private Node node;
  private boolean flood; // whether every node relays a new value, or only its origin

  /** A value that a peer may not have. */
  private record Pending(long value, String peer) {}

  @Override
  public String name() {
    return "3c";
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
    if (isNew && shouldRelay(request.src())) {
      for (String peer : node.peers()) {
        if (!peer.equals(request.src())) {
          Pending pending = new Pending(value, peer);
          unacked.add(pending);
          sendUntilAcked(pending);
        }
      }
    }
  }

  /** Without flooding, only the node that got a value from a client sends it to its peers. */
  private boolean shouldRelay(String src) {
    return flood || !node.peers().contains(src);
  }

  /** Sends the value to the peer now and after each interval, until it is acknowledged. */
  private void sendUntilAcked(Pending pending) {
    if (unacked.contains(pending)) {
      node.rpc(pending.peer, new Broadcast(pending.value), BroadcastOk.class, RPC_TIMEOUT)
          .thenAccept(_ -> unacked.remove(pending));
      node.runLater(RETRY_INTERVAL, () -> sendUntilAcked(pending));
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
