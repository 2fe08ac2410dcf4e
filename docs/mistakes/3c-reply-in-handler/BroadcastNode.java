import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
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

/** Wrong: it expects acknowledgements in a handler, but a reply only completes its RPC. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = ConcurrentHashMap.newKeySet();
  private final Set<Delivery> acked = ConcurrentHashMap.newKeySet();
  private Node node;

  private record Delivery(long value, String peer) {}

  record Share(long value) implements Body {}

  record ShareOk(long value) implements Body {}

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
    node.on(Share.class, this::share);
    node.on(ShareOk.class, this::acknowledged);
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    values.add(value);
    node.reply(request, new BroadcastOk());
    node.peers().forEach(peer -> send(new Delivery(value, peer)));
  }

  private void share(Request<Share> request) {
    values.add(request.body().value());
    node.reply(request, new ShareOk(request.body().value()));
  }

  private void acknowledged(Request<ShareOk> ack) {
    acked.add(new Delivery(ack.body().value(), ack.src()));
  }

  private void send(Delivery delivery) {
    if (!acked.contains(delivery)) {
      node.rpc(delivery.peer, new Share(delivery.value), ShareOk.class, Duration.ofSeconds(10));
      node.runLater(Duration.ofMillis(500), () -> send(delivery));
    }
  }
}
