package broadcast;

import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;

public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = new LinkedHashSet<>();
  private Node node;

  @Override
  public synchronized void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Read.class, this::read);
    node.on(Broadcast.class, this::broadcast);
    begin();
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }

  @Override
  public String name() {
    return "broadcast";
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (values.add(value)) {
      if (!node.peers().contains(request.src())) {
        node.peers().forEach(peer -> send(peer, value));
      }
    }
    node.reply(request, new BroadcastOk());
  }

  enum Health { UP, DOWN }
  private final Map<String, Health> health = new HashMap<>();

  private void begin() {}

  private synchronized void send(String peer, long value) {
    if (health.get(peer) == Health.DOWN) {
      node.runLater(Duration.ofSeconds(1), () -> send(peer, value));
      return;
    }
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofSeconds(3))
        .whenComplete((ok, error) -> ended(peer, value, error == null));
  }

  private synchronized void ended(String peer, long value, boolean worked) {
    health.put(peer, worked ? Health.UP : Health.DOWN); // the mistake
    if (!worked) {
      send(peer, value);
    }
  }
}
