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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A solution to 3c that waits for replies, in a thread for each value and peer.
 *
 * <p>A thread of your own may wait if it holds no lock. With one thread for all peers, a peer that
 * is cut off would hold up the others. Each thread has a stack, so this design is cheap only with
 * lightweight threads, such as Go's goroutines or Java 21's virtual threads. A callback needs no
 * thread at all: it is an entry in a table, which the reply or a timeout removes.
 */
public final class BroadcastNode implements NodeProgram {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final Set<Long> values = new LinkedHashSet<>(); // guarded by this
  private Node node;

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }

  @Override
  public String name() {
    return "waiting";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    boolean isNew = values.add(request.body().message());
    node.reply(request, new BroadcastOk());
    if (isNew && !node.peers().contains(request.src())) {
      for (String peer : node.peers()) {
        new Thread(() -> sendUntilAcked(peer, request.body())).start();
      }
    }
  }

  private void sendUntilAcked(String peer, Broadcast body) {
    boolean acked = false;
    while (!acked) {
      var reply = node.rpc(peer, body, BroadcastOk.class, TIMEOUT).toCompletableFuture();
      acked = reply.handle((_, error) -> error == null).join(); // waits
    }
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }
}
