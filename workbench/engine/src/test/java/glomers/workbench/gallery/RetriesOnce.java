package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it retries only once. */
final class RetriesOnce implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          boolean isNew = values.add(request.body().message());
          node.reply(request, new Body.BroadcastOk());
          if (isNew && !node.peers().contains(request.src())) {
            node.peers()
                .forEach(peer -> send(node, peer, request.body(), 2)); // WRONG: too few tries
          }
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }

  private static void send(Node node, String peer, Body.Broadcast value, int tries) {
    node.rpc(peer, value, Body.BroadcastOk.class, Duration.ofMillis(500))
        .whenComplete((ok, timeout) -> {
          if (timeout != null && tries > 1) {
            send(node, peer, value, tries - 1);
          }
        });
  }
}
