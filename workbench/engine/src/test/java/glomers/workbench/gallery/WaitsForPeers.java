package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it acknowledges a value to the client when all peers have it. */
final class WaitsForPeers implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          values.add(request.body().message());
          if (node.peers().contains(request.src()) || node.peers().isEmpty()) {
            node.reply(request, new Body.BroadcastOk());
          } else {
            Set<String> unacked = new ConcurrentSkipListSet<>(node.peers());
            node.peers().forEach(peer -> sendUntilAcked(node, peer, request, unacked));
          }
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }

  private static void sendUntilAcked(
      Node node, String peer, Request<Body.Broadcast> request, Set<String> unacked) {
    if (unacked.contains(peer)) {
      node.rpc(peer, request.body(), Body.BroadcastOk.class, Duration.ofSeconds(10))
          .thenAccept(ok -> {
            if (unacked.remove(peer) && unacked.isEmpty()) {
              node.reply(request, new Body.BroadcastOk()); // WRONG: the client may be gone
            }
          });
      node.runLater(Duration.ofMillis(500), () -> sendUntilAcked(node, peer, request, unacked));
    }
  }
}
