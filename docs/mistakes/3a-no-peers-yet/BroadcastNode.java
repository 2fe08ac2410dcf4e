package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body.*;
import java.util.*;
import java.util.concurrent.*;

/** Wrong: it picks a peer in start, but a node learns its peers only from init. */
public class BroadcastNode implements NodeProgram {
  private Node node;

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }

  @Override
  public String name() {
    return "broadcast";
  }

  private final Set<Long> seen = ConcurrentHashMap.newKeySet();

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.random().nextInt(node.peers().size());
    node.on(Topology.class, req -> node.reply(req, new TopologyOk()));
    node.on(Read.class, req -> node.reply(req, new ReadOk(new ArrayList<>(seen))));
    node.on(Broadcast.class, this::onBroadcast);
  }

  private void onBroadcast(Request<Broadcast> req) {
    long value = req.body().message();
    if (seen.add(value)) {
      for (String peer : node.peers()) {
        node.send(peer, new Broadcast(value));
      }
    }
    node.reply(req, new BroadcastOk());
  }
}
