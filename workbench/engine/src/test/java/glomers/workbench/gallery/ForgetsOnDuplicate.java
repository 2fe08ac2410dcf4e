package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it removes a value that arrives a second time. */
final class ForgetsOnDuplicate implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          if (!values.add(request.body().message())) {
            values.remove(request.body().message()); // WRONG
          }
          if (!node.peers().contains(request.src())) {
            node.peers().forEach(peer -> node.send(peer, request.body()));
          }
          node.reply(request, new Body.BroadcastOk());
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }
}
