package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.util.List;

/**
{{task}} *
 * <p>In a real process, messages from different senders are handled concurrently.
 */
public final class BroadcastNode implements NodeProgram {
  private Node node;

  /** The runtime answers {@code init} by itself. Every other request needs a handler. */
  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, this::topology);
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
  }

  /**
   * Handles {"type": "topology", "topology": {"n0": ["n1"], "n1": ["n0"]}}, which suggests
   * neighbours. Any node can still send to any other. The reply is {"type": "topology_ok"}.
   */
  private void topology(Request<Topology> request) {
    // TODO: acknowledge the request with node.reply(request, …)
  }

  /** Handles {"type": "broadcast", "message": 1000}. The reply is {"type": "broadcast_ok"}. */
  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    // TODO: store the value, and acknowledge it
{{others}}  }

  /** Handles {"type": "read"}. The reply is {"type": "read_ok", "messages": [1000, 8, 72]}. */
  private void read(Request<Read> request) {
    // TODO: reply with all values
  }

  @Override
  public String name() {
    return "broadcast";
  }

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }
}
