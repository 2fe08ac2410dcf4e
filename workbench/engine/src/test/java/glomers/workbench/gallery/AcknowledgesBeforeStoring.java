package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Wrong: it acknowledges a value before it stores it. It stores it only when a peer has it, too.
 */
final class AcknowledgesBeforeStoring implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          long value = request.body().message();
          node.reply(request, new Body.BroadcastOk()); // WRONG: no node has stored it yet
          if (node.peers().contains(request.src())) {
            values.add(value);
          } else {
            for (String peer : node.peers()) {
              node.rpc(peer, request.body(), Body.BroadcastOk.class, Duration.ofSeconds(10))
                  .thenAccept(ok -> values.add(value));
            }
          }
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }
}
