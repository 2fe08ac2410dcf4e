package glomers.exercises.patient;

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
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Solution of an exercise: a node acknowledges a client's value only when every peer has it. While
 * a peer is cut off, the client waits.
 */
public final class PatientBroadcast implements NodeProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10); // accepts a slow reply

  private final Set<Long> values = new LinkedHashSet<>(); // guarded by this
  private Node node;

  /** A client's request, and the peers that have not acknowledged its value. Guarded by this. */
  private record Waiting(Request<Broadcast> request, Set<String> peers) {}

  static void main(String[] args) {
    StdioNode.main(PatientBroadcast::new, args);
  }

  @Override
  public String name() {
    return "patient";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    values.add(request.body().message());
    if (node.peers().isEmpty() || node.peers().contains(request.src())) {
      node.reply(request, new BroadcastOk());
    } else {
      Waiting waiting = new Waiting(request, new HashSet<>(node.peers()));
      node.peers().forEach(peer -> sendUntilAcked(waiting, peer));
    }
  }

  private synchronized void sendUntilAcked(Waiting waiting, String peer) {
    if (waiting.peers.contains(peer)) {
      node.rpc(peer, waiting.request.body(), BroadcastOk.class, RPC_TIMEOUT)
          .thenAccept(_ -> acknowledged(waiting, peer));
      node.runLater(RETRY_INTERVAL, () -> sendUntilAcked(waiting, peer));
    }
  }

  private synchronized void acknowledged(Waiting waiting, String peer) {
    if (waiting.peers.remove(peer) && waiting.peers.isEmpty()) {
      node.reply(waiting.request, new BroadcastOk());
    }
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }
}
