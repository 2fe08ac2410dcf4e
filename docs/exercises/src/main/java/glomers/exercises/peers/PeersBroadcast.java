package glomers.exercises.peers;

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
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Nodes that crash, without a disk: a node that comes back reads the values of its peers. That
 * helps only if a value reached a peer before the crash, and never if all nodes crash at once.
 */
public final class PeersBroadcast implements NodeProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10); // accepts a slow reply

  private final Set<Long> values = new LinkedHashSet<>(); // guarded by this
  private Node node;

  static void main(String[] args) {
    StdioNode.main(PeersBroadcast::new, args);
  }

  @Override
  public String name() {
    return "peers";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, request -> node.reply(request, new ReadOk(copy())));
    node.on(Topology.class, this::topology);
  }

  private void broadcast(Request<Broadcast> request) {
    add(request.body().message()); // first, so that a peer has the value if this node crashes
    node.reply(request, new BroadcastOk());
  }

  /** A node gets topology after each start. Without a disk, it can't know if it has crashed. */
  private void topology(Request<Topology> request) {
    node.reply(request, new TopologyOk());
    for (String peer : node.peers()) {
      askUntilAnswered(peer, new Read(), ReadOk.class, all -> all.messages().forEach(this::add));
    }
  }

  /** Sends a new value even to its sender, which may have crashed and forgotten it. */
  private synchronized void add(long value) {
    if (values.add(value)) {
      for (String peer : node.peers()) {
        askUntilAnswered(peer, new Broadcast(value), BroadcastOk.class, _ -> {});
      }
    }
  }

  private <R extends Body> void askUntilAnswered(
      String peer, Body request, Class<R> replyType, Consumer<R> then) {
    ask(peer, request, replyType, then, new AtomicBoolean());
  }

  /** All attempts share {@code answered}, so a late reply to any of them ends the retries. */
  private <R extends Body> void ask(
      String peer, Body request, Class<R> replyType, Consumer<R> then, AtomicBoolean answered) {
    if (!answered.get()) {
      node.rpc(peer, request, replyType, RPC_TIMEOUT)
          .thenAccept(then.andThen(_ -> answered.set(true)));
      node.runLater(RETRY_INTERVAL, () -> ask(peer, request, replyType, then, answered));
    }
  }

  private synchronized List<Long> copy() {
    return List.copyOf(values);
  }
}
