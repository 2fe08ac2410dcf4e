package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;

/** Wrong: its tree names a child that does not exist. */
public final class BroadcastNode implements NodeProgram {
  private Node node;
  private final Set<Long> seen = ConcurrentHashMap.newKeySet();
  private final Set<String> acked = ConcurrentHashMap.newKeySet();

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, request -> node.reply(request, new ReadOk(new ArrayList<>(seen))));
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (seen.add(value)) {
      for (String peer : neighbours()) {
        if (!peer.equals(request.src())) push(peer, value);
      }
    }
    node.reply(request, new BroadcastOk());
  }

  private void push(String peer, long value) {
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofSeconds(2))
        .handle(
            (ok, error) -> {
              if (error != null) push(peer, value);
              return null;
            });
  }

  private List<String> neighbours() {
    List<String> all = node.nodeIds();
    if (all.size() <= 5) return node.peers();
    int me = all.indexOf(node.id());
    List<String> result = new ArrayList<>();
    if (me > 0) result.add(all.get((me - 1) / 5));
    for (int c = 5 * me + 1; c <= 5 * me + 5 && 5 * me + 1 < all.size(); c++)
      result.add(all.get(c));
    return result;
  }

  @Override
  public String name() {
    return "broadcast";
  }

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }
}
