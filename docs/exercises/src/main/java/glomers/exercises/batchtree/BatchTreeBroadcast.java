package glomers.exercises.batchtree;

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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Solution of an exercise: batches along a tree. A node relays each new value to its neighbours in
 * the tree, and repeats it in every batch until the neighbour acknowledges it.
 */
public final class BatchTreeBroadcast implements NodeProgram {
  // A value may wait this long at each hop. Unless the interval is longer than a round trip, a
  // batch is repeated before its reply arrives.
  private static final Duration INTERVAL = Duration.ofMillis(250);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_CHILDREN = 4;

  private final Object lock = new Object();
  private final Set<Long> values = new LinkedHashSet<>(); // guarded by lock
  private final Map<String, Set<Long>> unacked = new TreeMap<>(); // by neighbour; guarded by lock
  private Node node;

  /** Values that the receiver may lack. */
  record Batch(List<Long> values) implements Body {}

  /** Acknowledges all values of a batch. */
  record BatchOk() implements Body {}

  static void main(String[] args) {
    StdioNode.main(BatchTreeBroadcast::new, args);
  }

  @Override
  public String name() {
    return "batch-tree";
  }

  @Override
  public void start(Node node, List<String> args) {
    if (!args.isEmpty()) {
      throw new IllegalArgumentException("batch-tree takes no arguments, but got " + args);
    }
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
    node.on(Batch.class, this::batch);
    node.every(INTERVAL, this::sendBatches);
  }

  private void broadcast(Request<Broadcast> request) {
    store(request.body().message(), request.src());
    node.reply(request, new BroadcastOk());
  }

  private void read(Request<Read> request) {
    List<Long> copy;
    synchronized (lock) {
      copy = List.copyOf(values);
    }
    node.reply(request, new ReadOk(copy));
  }

  /** The nodes build their own tree, so Maelstrom's suggested topology is not used. */
  private void topology(Request<Topology> request) {
    node.reply(request, new TopologyOk());
  }

  private void batch(Request<Batch> request) {
    request.body().values().forEach(value -> store(value, request.src()));
    node.reply(request, new BatchOk());
  }

  /** Stores a value. If it is new, it becomes pending for every neighbour except its sender. */
  private void store(long value, String sender) {
    synchronized (lock) {
      if (values.add(value)) {
        for (String neighbour : neighbours()) {
          if (!neighbour.equals(sender)) {
            unacked.computeIfAbsent(neighbour, _ -> new LinkedHashSet<>()).add(value);
          }
        }
      }
    }
  }

  /** Returns this node's parent and children. The first node of the cluster is the root. */
  private List<String> neighbours() {
    List<String> ids = node.nodeIds();
    int self = ids.indexOf(node.id());
    List<String> neighbours = new ArrayList<>();
    if (self > 0) {
      neighbours.add(ids.get((self - 1) / MAX_CHILDREN));
    }
    int firstChild = self * MAX_CHILDREN + 1;
    ids.stream().skip(firstChild).limit(MAX_CHILDREN).forEach(neighbours::add);
    return neighbours;
  }

  /** Sends each neighbour the values that it has not acknowledged, if there are any. */
  private void sendBatches() {
    for (String neighbour : neighbours()) {
      List<Long> batch;
      synchronized (lock) {
        batch = List.copyOf(unacked.getOrDefault(neighbour, Set.of()));
      }
      if (!batch.isEmpty()) {
        node.rpc(neighbour, new Batch(batch), BatchOk.class, RPC_TIMEOUT)
            .thenAccept(_ -> acknowledged(neighbour, batch));
      }
    }
  }

  private void acknowledged(String neighbour, List<Long> batch) {
    synchronized (lock) {
      batch.forEach(unacked.get(neighbour)::remove);
    }
  }
}
