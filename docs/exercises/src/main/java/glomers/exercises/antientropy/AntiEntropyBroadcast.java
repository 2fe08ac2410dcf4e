package glomers.exercises.antientropy;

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

/**
 * Solution of an exercise: 3b with anti-entropy instead of retries. At each interval, a node
 * compares its values with those of a random peer.
 */
public final class AntiEntropyBroadcast implements NodeProgram {
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final Set<Long> values = new LinkedHashSet<>(); // guarded by this
  private boolean started; // guarded by this
  private Node node;

  /** All values of the sender. */
  record Have(List<Long> values) implements Body {}

  /** Values that the sender of a {@code Have} lacks. */
  record Missing(List<Long> values) implements Body {}

  static void main(String[] args) {
    StdioNode.main(AntiEntropyBroadcast::new, args);
  }

  @Override
  public String name() {
    return "anti-entropy";
  }

  @Override
  public void start(Node node, List<String> args) {
    if (!args.isEmpty()) {
      throw new IllegalArgumentException("anti-entropy takes no arguments, but got " + args);
    }
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
    node.on(Have.class, this::have);
    node.on(Missing.class, this::missing);
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    values.add(value);
    // Pass on only a client's value. If a peer sent it, that peer has told everyone.
    if (!node.peers().contains(request.src())) {
      node.peers().forEach(peer -> node.send(peer, new Broadcast(value)));
    }
    node.reply(request, new BroadcastOk());
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }

  /** Starts the timer. Until {@code topology} arrives, Maelstrom may not have started the peers. */
  private synchronized void topology(Request<Topology> request) {
    if (!started && !node.peers().isEmpty()) {
      started = true;
      node.every(INTERVAL, this::compareWithSomePeer);
    }
    node.reply(request, new TopologyOk());
  }

  private synchronized void compareWithSomePeer() {
    List<String> peers = node.peers();
    node.send(peers.get(node.random().nextInt(peers.size())), new Have(List.copyOf(values)));
  }

  private synchronized void have(Request<Have> request) {
    Set<Long> missing = new LinkedHashSet<>(values);
    request.body().values().forEach(missing::remove);
    values.addAll(request.body().values());
    if (!missing.isEmpty()) {
      node.send(request.src(), new Missing(List.copyOf(missing)));
    }
  }

  private synchronized void missing(Request<Missing> request) {
    values.addAll(request.body().values());
  }
}
