package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it answers reads from a copy that it makes before it adds a value. */
final class StaleReads implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();
  private volatile List<Long> copy = List.of();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          copy = List.copyOf(values); // WRONG: one line too early
          values.add(request.body().message());
          if (!node.peers().contains(request.src())) {
            node.peers().forEach(peer -> node.send(peer, request.body()));
          }
          node.reply(request, new Body.BroadcastOk());
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(copy)));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }
}
