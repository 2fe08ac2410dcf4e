package glomers.exercises.threads;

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
import java.util.concurrent.atomic.AtomicBoolean;

/** Challenge 3c as the blog post solves it: a thread for each value and peer retries in a loop. */
public final class ThreadsBroadcast implements NodeProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10); // accepts a slow reply

  private final Object lock = new Object();
  private final Set<Long> values = new LinkedHashSet<>(); // guarded by lock
  private Node node;

  static void main(String[] args) {
    StdioNode.main(ThreadsBroadcast::new, args);
  }

  @Override
  public String name() {
    return "threads";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    boolean isNew;
    synchronized (lock) {
      isNew = values.add(value);
    }
    node.reply(request, new BroadcastOk());
    if (isNew) {
      for (String peer : node.peers()) {
        if (!peer.equals(request.src())) {
          Thread.startVirtualThread(() -> sendUntilAcked(value, peer));
        }
      }
    }
  }

  /** Runs on a thread of its own, because a handler that sleeps would hold up other messages. */
  private void sendUntilAcked(long value, String peer) {
    AtomicBoolean acked = new AtomicBoolean(); // the callback sets it on another thread
    try {
      while (!acked.get()) {
        node.rpc(peer, new Broadcast(value), BroadcastOk.class, RPC_TIMEOUT)
            .thenAccept(_ -> acked.set(true));
        Thread.sleep(RETRY_INTERVAL);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void read(Request<Read> request) {
    List<Long> copy;
    synchronized (lock) {
      copy = List.copyOf(values);
    }
    node.reply(request, new ReadOk(copy));
  }

  /** Any node can send to any other, so Maelstrom's suggested topology is not used. */
  private void topology(Request<Topology> request) {
    node.reply(request, new TopologyOk());
  }
}
