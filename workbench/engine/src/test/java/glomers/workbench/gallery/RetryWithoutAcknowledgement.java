package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it sends each value again and again, and has no acknowledgement to stop it. */
final class RetryWithoutAcknowledgement implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          boolean isNew = values.add(request.body().message());
          node.reply(request, new Body.BroadcastOk());
          if (isNew && !node.peers().contains(request.src())) {
            node.peers().forEach(peer -> sendForever(node, peer, request.body()));
          }
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }

  private static void sendForever(Node node, String peer, Body.Broadcast value) {
    node.send(peer, value);
    // WRONG: nothing ends this
    node.runLater(Duration.ofMillis(500), () -> sendForever(node, peer, value));
  }
}
