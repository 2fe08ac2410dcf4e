package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: a little after {@code topology} arrives, it clears its values. */
final class StartsOverWithTopology implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          values.add(request.body().message());
          if (!node.peers().contains(request.src())) {
            node.peers().forEach(peer -> node.send(peer, request.body()));
          }
          node.reply(request, new Body.BroadcastOk());
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(
        Body.Topology.class,
        request -> {
          node.reply(request, new Body.TopologyOk());
          // WRONG: loses the values that have arrived since
          node.runLater(Duration.ofMillis(500), values::clear);
        });
  }
}
