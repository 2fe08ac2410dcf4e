package glomers.exercises.batch;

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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Solution of an exercise: a node collects the values of its clients, and sends each peer those
 * that it has not acknowledged, in one message at each interval. One acknowledgement is for all of
 * them.
 */
public final class BatchBroadcast implements NodeProgram {
  private static final Duration INTERVAL = Duration.ofSeconds(1);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);

  private final Set<Long> values = new LinkedHashSet<>(); // guarded by this
  private final Map<String, Set<Long>> unacked = new TreeMap<>(); // by peer; guarded by this
  private boolean scheduled; // whether a timer runs; guarded by this
  private Node node;

  /** Values that the receiver may lack. */
  record Batch(List<Long> values) implements Body {}

  /** Acknowledges all values of a batch. */
  record BatchOk() implements Body {}

  static void main(String[] args) {
    StdioNode.main(BatchBroadcast::new, args);
  }

  @Override
  public String name() {
    return "batch";
  }

  @Override
  public void start(Node node, List<String> args) {
    if (!args.isEmpty()) {
      throw new IllegalArgumentException("batch takes no arguments, but got " + args);
    }
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
    node.on(Batch.class, this::batch);
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (values.add(value)) {
      for (String peer : node.peers()) {
        unacked.computeIfAbsent(peer, _ -> new LinkedHashSet<>()).add(value);
        scheduleBatches();
      }
    }
    node.reply(request, new BroadcastOk());
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }

  /** Any node can send to any other, so Maelstrom's suggested topology is not used. */
  private void topology(Request<Topology> request) {
    node.reply(request, new TopologyOk());
  }

  private synchronized void batch(Request<Batch> request) {
    values.addAll(request.body().values());
    node.reply(request, new BatchOk());
  }

  /** Starts the timer, unless it is running. Only a node with pending values has a timer. */
  private synchronized void scheduleBatches() {
    if (!scheduled) {
      scheduled = true;
      node.runLater(INTERVAL, this::sendBatches);
    }
  }

  /** Sends each peer the values that it has not acknowledged, if there are any. */
  private synchronized void sendBatches() {
    scheduled = false;
    for (String peer : unacked.keySet()) {
      List<Long> batch = List.copyOf(unacked.get(peer));
      if (!batch.isEmpty()) {
        scheduleBatches();
        node.rpc(peer, new Batch(batch), BatchOk.class, RPC_TIMEOUT)
            .thenAccept(_ -> acknowledged(peer, batch));
      }
    }
  }

  private synchronized void acknowledged(String peer, List<Long> batch) {
    batch.forEach(unacked.get(peer)::remove);
  }
}
