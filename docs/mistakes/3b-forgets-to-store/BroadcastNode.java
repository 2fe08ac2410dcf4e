package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.util.*;

/** Wrong: the handler for gossip does not store the value. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = new TreeSet<>();
  private Node node;

  record Gossip(long value) implements Body {}

  record GossipOk() implements Body {}

  static void main(String[] a) {
    StdioNode.main(BroadcastNode::new, a);
  }

  public String name() {
    return "broadcast";
  }

  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Gossip.class, this::gossip);
  }

  synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }

  synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (values.add(value)) for (String peer : node.peers()) tell(peer, value);
    node.reply(request, new BroadcastOk());
  }

  void tell(String peer, long value) {
    node.send(peer, new Gossip(value));
  }

  synchronized void gossip(Request<Gossip> request) {
    /* forgot to store */
  }
}
