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
      recent[count++ % recent.length] = value; // the mistake
    }
    node.reply(request, new BroadcastOk());
  }

  record Gossip(List<Long> values) implements Body {}
  private final Long[] recent = new Long[4];
  private int count;

  private void begin() {
    node.on(Gossip.class, this::gossip);
    node.runLater(Duration.ofMillis(300), this::tick);
  }

  private synchronized void gossip(Request<Gossip> request) {
    values.addAll(request.body().values());
  }

  private synchronized void tick() {
    List<Long> batch = Arrays.stream(recent).filter(Objects::nonNull).toList();
    node.peers().forEach(peer -> node.send(peer, new Gossip(batch)));
    node.runLater(Duration.ofMillis(300), this::tick);
  }
}
