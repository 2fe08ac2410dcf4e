package broadcast;

import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;

/** Wrong: after a restart, it loads all records except the last. */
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
    keep(List.of(request.body().message()));
    node.reply(request, new BroadcastOk());
  }

  record Gossip(List<Long> values) implements Body {}

  private void begin() {
    List<String> records = node.disk().records();
    for (int i = 0; i < records.size() - 1; i++) { // the mistake
      values.add(Long.parseLong(records.get(i)));
    }
    node.on(Gossip.class, request -> keep(request.body().values()));
    node.runLater(Duration.ofMillis(500), this::tick);
  }

  private synchronized void keep(List<Long> more) {
    for (long value : more) {
      if (values.add(value)) {
        node.disk().append(Long.toString(value));
      }
    }
    node.disk().sync();
  }

  private synchronized void tick() {
    node.peers().forEach(peer -> node.send(peer, new Gossip(List.copyOf(values))));
    node.runLater(Duration.ofMillis(500), this::tick);
  }
}
