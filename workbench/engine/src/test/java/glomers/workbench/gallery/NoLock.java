package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.util.ArrayList;
import java.util.List;

/** Wrong: as 3a, but the list has no lock, and handlers run concurrently. */
final class NoLock implements SampleProgram {
  private final List<Long> values = new ArrayList<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          values.add(request.body().message()); // WRONG: of two concurrent adds, one can be lost
          node.reply(request, new Body.BroadcastOk());
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(values)));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }
}
