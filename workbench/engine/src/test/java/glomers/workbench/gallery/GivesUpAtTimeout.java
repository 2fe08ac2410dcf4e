package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.node.RpcException;
import glomers.common.protocol.Body;
import glomers.common.protocol.ErrorCode;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it retries after an error reply, but not after a timeout. */
final class GivesUpAtTimeout implements SampleProgram {
  private final Set<Long> values = new ConcurrentSkipListSet<>();

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          boolean isNew = values.add(request.body().message());
          node.reply(request, new Body.BroadcastOk());
          if (isNew && !node.peers().contains(request.src())) {
            node.peers().forEach(peer -> send(node, peer, request.body()));
          }
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
  }

  private static void send(Node node, String peer, Body.Broadcast value) {
    node.rpc(peer, value, Body.BroadcastOk.class, Duration.ofSeconds(1))
        .whenComplete((ok, error) -> {
          boolean timeout =
              error != null
                  && error.getCause() instanceof RpcException rpc
                  && rpc.code() == ErrorCode.TIMEOUT.code();
          if (error != null && !timeout) { // WRONG: a timeout is the most common error
            send(node, peer, value);
          }
        });
  }
}
