package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it passes new values on with the next request of a client, which may never come. */
final class PassesOnLater implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();
  private final Set<Long> pending = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          passOn(node);
          values.add(request.body().message());
          pending.add(request.body().message()); // WRONG: without a timer that passes it on
          node.reply(request, new Body.BroadcastOk());
        });
    node.on(Body.ReadOk.class, request -> values.addAll(request.body().messages()));
    node.on(
        Body.Read.class,
        request -> {
          node.reply(request, new Body.ReadOk(List.copyOf(values)));
          passOn(node);
        });
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }

  private void passOn(Node node) {
    List<Long> batch = List.copyOf(pending);
    if (!batch.isEmpty()) {
      pending.removeAll(batch);
      node.peers().forEach(peer -> node.send(peer, new Body.ReadOk(batch)));
    }
  }
}
