package glomers.exercises.group;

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

/** Nodes that crash, with group commit: one sync makes all values of the last 20 ms safe. */
public final class GroupCommitBroadcast implements NodeProgram {
  private static final Duration SYNC_DELAY = Duration.ofMillis(20);
  private static final Duration SEND_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);

  // All are guarded by this.
  private final Set<Long> safe = new LinkedHashSet<>();
  private final Set<Long> unsynced = new LinkedHashSet<>();
  private final List<Runnable> afterSync = new ArrayList<>();
  private final Map<String, Set<Long>> unacked = new TreeMap<>(); // by peer
  private Node node;

  /** Values that the receiver may lack. */
  record Batch(List<Long> values) implements Body {}

  /** All values of a batch are safe. */
  record BatchOk() implements Body {}

  static void main(String[] args) {
    StdioNode.main(GroupCommitBroadcast::new, args);
  }

  @Override
  public String name() {
    return "group";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.disk().records().forEach(record -> safe.add(Long.valueOf(record)));
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
    node.on(Batch.class, this::batch);
    node.every(SEND_INTERVAL, this::sendBatches);
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    append(value);
    whenSafe(() -> offer(List.of(value)));
    whenSafe(() -> node.reply(request, new BroadcastOk()));
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(safe)));
  }

  /** After a crash, a node gets topology again, and can't know which values its peers lack. */
  private synchronized void topology(Request<Topology> request) {
    offer(List.copyOf(safe));
    node.reply(request, new TopologyOk());
  }

  private synchronized void batch(Request<Batch> request) {
    request.body().values().forEach(this::append);
    whenSafe(() -> node.reply(request, new BatchOk()));
  }

  private void append(long value) {
    if (!safe.contains(value) && unsynced.add(value)) {
      node.disk().append(Long.toString(value));
    }
  }

  /** A value that arrives again waits, too: its first copy may not be safe yet. */
  private void whenSafe(Runnable action) {
    if (afterSync.isEmpty()) {
      node.runLater(SYNC_DELAY, this::sync);
    }
    afterSync.add(action);
  }

  private synchronized void sync() {
    node.disk().sync();
    safe.addAll(unsynced);
    unsynced.clear();
    afterSync.forEach(Runnable::run);
    afterSync.clear();
  }

  private void offer(List<Long> values) {
    for (String peer : node.peers()) {
      unacked.computeIfAbsent(peer, _ -> new LinkedHashSet<>()).addAll(values);
    }
  }

  private synchronized void sendBatches() {
    for (String peer : unacked.keySet()) {
      List<Long> batch = List.copyOf(unacked.get(peer));
      if (!batch.isEmpty()) {
        node.rpc(peer, new Batch(batch), BatchOk.class, RPC_TIMEOUT)
            .thenAccept(_ -> acknowledged(peer, batch));
      }
    }
  }

  private synchronized void acknowledged(String peer, List<Long> batch) {
    batch.forEach(unacked.get(peer)::remove);
  }
}
