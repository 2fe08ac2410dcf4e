package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Wrong: it gives up after ten tries, but a partition can last longer. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = ConcurrentHashMap.newKeySet();
  private Node node;

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }

  @Override
  public String name() {
    return "broadcast";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (values.add(value)) {
      for (String peer : node.peers()) {
        if (!peer.equals(request.src())) {
          send(peer, value, 1);
        }
      }
    }
    node.reply(request, new BroadcastOk());
  }

  private void send(String peer, long value, int attempt) {
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofMillis(1400))
        .whenComplete(
            (ok, failure) -> {
              if (failure != null && attempt < 10) { // the mistake
                send(peer, value, attempt + 1);
              }
            });
  }
}
