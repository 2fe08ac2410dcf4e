package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it sends a value to its neighbours in the topology, which do not forward it. */
final class NeighboursOnly implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();
  private volatile List<String> neighbours = List.of();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          values.add(request.body().message());
          if (!node.peers().contains(request.src())) { // WRONG: neighbours must forward it
            neighbours.forEach(peer -> node.send(peer, request.body()));
          }
          node.reply(request, new Body.BroadcastOk());
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(
        Body.Topology.class,
        request -> {
          neighbours = request.body().topology().get(node.id());
          node.reply(request, new Body.TopologyOk());
        });
  }
}
