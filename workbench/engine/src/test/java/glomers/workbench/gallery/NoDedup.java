package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Wrong: as 3b, but with a list, which can contain a value twice. */
final class NoDedup implements SampleProgram {
  private final List<Long> values = new CopyOnWriteArrayList<>(); // WRONG: not a set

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
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }
}
