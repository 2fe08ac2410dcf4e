package glomers.exercises.disk;

import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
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

/** Nodes that crash: each value is on the disk before anybody learns that the node has it. */
public final class DiskBroadcast implements NodeProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10); // accepts a slow reply

  private final Set<Long> values = new LinkedHashSet<>(); // guarded by this
  private final Set<Pending> unacked = ConcurrentHashMap.newKeySet();
  private Node node;

  /** A value that a peer may not have. */
  private record Pending(long value, String peer) {}

  static void main(String[] args) {
    StdioNode.main(DiskBroadcast::new, args);
  }

  @Override
  public String name() {
    return "disk";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.disk().records().forEach(record -> values.add(Long.valueOf(record)));
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, request -> node.reply(request, new ReadOk(copy())));
    node.on(Topology.class, this::topology);
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (!values.contains(value)) {
      node.disk().append(Long.toString(value));
      node.disk().sync();
      values.add(value);
      node.peers().stream()
          .filter(peer -> !peer.equals(request.src())) // which has it
          .forEach(peer -> sendUntilAcked(peer, value));
    }
    node.reply(request, new BroadcastOk());
  }

  /** After a crash, a node gets topology again, and can't know which values its peers lack. */
  private void topology(Request<Topology> request) {
    node.reply(request, new TopologyOk());
    copy().forEach(value -> node.peers().forEach(peer -> sendUntilAcked(peer, value)));
  }

  private void sendUntilAcked(String peer, long value) {
    unacked.add(new Pending(value, peer));
    send(new Pending(value, peer));
  }

  private void send(Pending pending) {
    if (unacked.contains(pending)) {
      node.rpc(pending.peer, new Broadcast(pending.value), BroadcastOk.class, RPC_TIMEOUT)
          .thenAccept(_ -> unacked.remove(pending));
      node.runLater(RETRY_INTERVAL, () -> send(pending));
    }
  }

  private synchronized List<Long> copy() {
    return List.copyOf(values);
  }
}
