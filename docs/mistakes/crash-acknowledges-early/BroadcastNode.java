package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;

/** Wrong: it acknowledges a duplicate while another handler is still writing the value. */
public final class BroadcastNode implements NodeProgram {
  private Node node;

  record Gossip(Set<Long> values) implements Body {}

  record GossipOk() implements Body {}

  private final Set<Long> seen = ConcurrentHashMap.newKeySet();
  private final Map<String, Set<Long>> known = new ConcurrentHashMap<>();

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.disk().records().forEach(s -> seen.add(Long.parseLong(s)));
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(
        Broadcast.class,
        request -> {
          store(Set.of(request.body().message()));
          node.reply(request, new BroadcastOk());
        });
    node.on(
        Gossip.class,
        request -> {
          store(request.body().values());
          knownBy(request.src()).addAll(request.body().values());
          node.reply(request, new GossipOk());
        });
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(seen))));
    node.every(Duration.ofMillis(100), this::tick);
  }

  private void store(Set<Long> vs) {
    for (long value : vs) {
      if (seen.add(value)) {
        node.disk().append(Long.toString(value));
        node.disk().sync();
      }
    }
  }

  private Set<Long> knownBy(String peer) {
    return known.computeIfAbsent(peer, k -> ConcurrentHashMap.newKeySet());
  }

  private void tick() {
    for (String peer : node.peers()) {
      Set<Long> delta = new HashSet<>(seen);
      delta.removeAll(knownBy(peer));
      if (delta.isEmpty()) continue;
      node.rpc(peer, new Gossip(delta), GossipOk.class, Duration.ofSeconds(5))
          .thenRun(() -> knownBy(peer).addAll(delta));
    }
  }

  @Override
  public String name() {
    return "broadcast";
  }

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }
}
