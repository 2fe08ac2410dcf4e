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

/** Wrong: it gives up after three tries. Chapter 5 reads its trace. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = ConcurrentHashMap.newKeySet();
  private final Set<Delivery> acked = ConcurrentHashMap.newKeySet();
  private Node node;

  private record Delivery(long value, String peer) {}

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
    values.add(value);
    node.reply(request, new BroadcastOk());
    if (!node.peers().contains(request.src())) {
      node.peers().forEach(peer -> send(peer, value, 0));
    }
  }

  private void send(String peer, long value, int tries) {
    Delivery delivery = new Delivery(value, peer);
    if (!acked.contains(delivery) && tries < 3) {
      node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofSeconds(10))
          .thenAccept(_ -> acked.add(delivery));
      node.runLater(Duration.ofMillis(500), () -> send(peer, value, tries + 1));
    }
  }
}
