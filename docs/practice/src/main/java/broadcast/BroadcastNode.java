package broadcast;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A wrong solution to 3c, for practice: it sends values in batches, and has one mistake. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = new TreeSet<>();
  private final Map<String, List<Long>> outbox = new TreeMap<>();
  private Node node;

  record Batch(List<Long> values) implements Body {}

  record BatchOk() implements Body {}

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }

  @Override
  public String name() {
    return "practice";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Batch.class, this::batch);
    node.every(Duration.ofMillis(200), this::flush);
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (values.add(value)) {
      for (String peer : node.peers()) {
        outbox.computeIfAbsent(peer, _ -> new ArrayList<>()).add(value);
      }
    }
    node.reply(request, new BroadcastOk());
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }

  private synchronized void batch(Request<Batch> request) {
    values.addAll(request.body().values());
    node.reply(request, new BatchOk());
  }

  private synchronized void flush() {
    for (String peer : outbox.keySet()) {
      List<Long> batch = List.copyOf(outbox.get(peer));
      if (!batch.isEmpty()) {
        node.rpc(peer, new Batch(batch), BatchOk.class, Duration.ofSeconds(10))
            .thenAccept(_ -> acknowledged(peer));
      }
    }
  }

  private synchronized void acknowledged(String peer) {
    outbox.get(peer).clear();
  }
}
