package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body.*;
import java.util.*;

/** Wrong: a log line iterates over the set outside the lock. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = new HashSet<>();
  private Node node;

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    synchronized (this) {
      values.add(value);
    }
    System.err.printf("have %s%n", values);
    node.reply(request, new BroadcastOk());
  }

  private void read(Request<Read> request) {
    synchronized (this) {
      node.reply(request, new ReadOk(new ArrayList<>(values)));
    }
  }

  @Override
  public String name() {
    return "broadcast";
  }

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }
}
