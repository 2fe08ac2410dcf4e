package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: after one peer's acknowledgement, it stops sending to all peers. */
final class OneAcknowledgementForAll implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();
  private final Set<Long> spreading = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          Body.Broadcast value = request.body();
          boolean isNew = values.add(value.message());
          node.reply(request, new Body.BroadcastOk());
          if (isNew && !node.peers().contains(request.src())) {
            spreading.add(value.message());
            node.peers().forEach(peer -> sendUntilAcked(node, peer, value));
          }
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }

  private void sendUntilAcked(Node node, String peer, Body.Broadcast value) {
    if (spreading.contains(value.message())) {
      node.rpc(peer, value, Body.BroadcastOk.class, Duration.ofSeconds(10))
          .thenAccept(ok -> spreading.remove(value.message())); // WRONG: for all peers
      node.runLater(Duration.ofMillis(500), () -> sendUntilAcked(node, peer, value));
    }
  }
}
