package broadcast;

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
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A solution of 3c that is right but for one thing: handlers, callbacks and a timer share a map.
 */
public final class BroadcastNode implements NodeProgram {
  private static final Duration INTERVAL = Duration.ofMillis(500);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final Set<Long> values = ConcurrentHashMap.newKeySet();
  private final Map<Long, Set<String>> unacked = new HashMap<>();
  private Node node;

  @Override
  public String name() {
    return "broadcast";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
    node.runLater(INTERVAL, this::resend);
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (values.add(value)) {
      Set<String> targets = new HashSet<>(node.peers());
      targets.remove(request.src());
      unacked.put(value, targets);
      targets.forEach(peer -> send(peer, value));
    }
    node.reply(request, new BroadcastOk());
  }

  private void resend() {
    for (Map.Entry<Long, Set<String>> entry : unacked.entrySet()) {
      entry.getValue().forEach(peer -> send(peer, entry.getKey()));
    }
    node.runLater(INTERVAL, this::resend);
  }

  private void send(String peer, long value) {
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, TIMEOUT)
        .thenAccept(ok -> unacked.get(value).remove(peer));
  }
}
