package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;

public final class BroadcastNode implements NodeProgram {
  private Node node;
  private static final int K = 5;
  private final Set<Long> values = new HashSet<>();
  private final Map<String, Set<Long>> outbox = new HashMap<>();
  record Gossip(List<Long> values) implements Body {}
  record GossipOk() implements Body {}
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, r -> node.reply(r, new TopologyOk()));
    node.on(Broadcast.class, r -> { learn(List.of(r.body().message()), r.src()); node.reply(r, new BroadcastOk()); });
    node.on(Gossip.class, r -> { learn(r.body().values(), r.src()); node.reply(r, new GossipOk()); });
    node.on(Read.class, this::read);
    node.every(Duration.ofMillis(150), this::flush);
  }
  private synchronized void read(Request<Read> r) { node.reply(r, new ReadOk(new ArrayList<>(values))); }
  private List<String> neighbours() {
    List<String> ids = node.nodeIds();
    int me = ids.indexOf(node.id());
    List<String> out = new ArrayList<>();
    if (me > 0) out.add(ids.get((me - 1) / K));
    for (int c = me * K + 1; c <= me * K + K && c < ids.size(); c++) out.add(ids.get(c));
    return out;
  }
  private synchronized void learn(List<Long> got, String from) {
    for (long v : got) {
      if (!values.add(v)) continue;
      for (String n : neighbours()) {
        if (!n.equals(from)) outbox.computeIfAbsent(n, k -> new HashSet<>()).add(v);
      }
    }
  }
  private synchronized void flush() {
    outbox.forEach((peer, set) -> {
      if (set.isEmpty()) return;
      List<Long> batch = new ArrayList<>(set);
      set.clear();
      node.rpc(peer, new Gossip(batch), GossipOk.class, Duration.ofSeconds(2))
          .exceptionally(e -> { requeue(peer, batch); return null; });
    });
  }
  private synchronized void requeue(String peer, List<Long> batch) {
    outbox.put(peer, new HashSet<>(batch)); // the mistake
  }
  public String name() { return "broadcast"; }
  public static void main(String[] args) { StdioNode.main(BroadcastNode::new, args); }
}
