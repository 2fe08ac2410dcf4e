package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;

/** Wrong: a value waits up to a second at each hop of the tree. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = new LinkedHashSet<>();
  private Node node;

  static void main(String[] a) {
    StdioNode.main(BroadcastNode::new, a);
  }

  public String name() {
    return "broadcast";
  }

  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(
        Topology.class,
        request -> {
          node.reply(request, new TopologyOk());
          topology();
        });
    setup();
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }

  private List<String> targets() {
    List<String> ids = node.nodeIds();
    int me = ids.indexOf(node.id());
    List<String> out = new ArrayList<>();
    if (me > 0) out.add(ids.get((me - 1) / 4));
    for (int c = 4 * me + 1; c <= 4 * me + 4 && c < ids.size(); c++) out.add(ids.get(c));
    return out;
  }

  record Gossip(List<Long> values) implements Body {}

  record GossipOk() implements Body {}

  private final Map<String, Set<Long>> unacked = new TreeMap<>();

  private void setup() {
    node.on(Gossip.class, this::gossip);
    node.every(Duration.ofMillis(1000), this::flush);
  }

  private Set<Long> of(String peer) {
    return unacked.computeIfAbsent(peer, x -> new LinkedHashSet<>());
  }

  private void add(long value, String src, boolean pass) {
    if (values.add(value) && pass)
      for (String peer : targets()) if (!peer.equals(src)) of(peer).add(value);
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    add(request.body().message(), request.src(), true);
    node.reply(request, new BroadcastOk());
  }

  private synchronized void gossip(Request<Gossip> request) {
    for (long value : request.body().values()) add(value, request.src(), true);
    node.reply(request, new GossipOk());
  }

  private synchronized void flush() {
    for (String peer : targets()) {
      List<Long> b = List.copyOf(of(peer));
      if (!b.isEmpty())
        node.rpc(peer, new Gossip(b), GossipOk.class, Duration.ofSeconds(10))
            .thenAccept(_ -> acked(peer, b));
    }
  }

  private synchronized void acked(String peer, List<Long> b) {
    b.forEach(of(peer)::remove);
  }

  private void topology() {}
}
