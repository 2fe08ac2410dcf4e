package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;

/** Wrong: its RPCs time out before a slow reply can arrive, so the retries never end. */
public final class BroadcastNode implements NodeProgram {
  private Node node;
  private final Set<Long> seen = ConcurrentHashMap.newKeySet();

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, request -> node.reply(request, new ReadOk(new ArrayList<>(seen))));
  }

  private List<String> neighbours() {
    String hub = node.nodeIds().getFirst();
    return node.id().equals(hub) ? node.peers() : List.of(hub);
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
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofMillis(150))
        .handle(
            (ok, error) -> {
              if (error != null) push(peer, value);
              return null;
            });
  }

  @Override
  public String name() {
    return "broadcast";
  }

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }
}
