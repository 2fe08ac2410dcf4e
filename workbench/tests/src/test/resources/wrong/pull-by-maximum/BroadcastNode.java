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
      own.add(value);
    }
    node.reply(request, new BroadcastOk());
  }

  record Pull(long after) implements Body {}
  record PullOk(List<Long> values) implements Body {}
  private final List<Long> own = new ArrayList<>();
  private long cursor;

  private void begin() {
    node.on(Pull.class, this::pull);
    node.runLater(Duration.ofMillis(300), this::tick);
  }

  private synchronized void pull(Request<Pull> request) {
    node.reply(request, new PullOk(own.stream().skip(request.body().after()).toList()));
  }

  private synchronized void tick() {
    long from = cursor;
    for (String peer : node.peers()) {
      node.rpc(peer, new Pull(from), PullOk.class, Duration.ofSeconds(5)).thenAccept(ok -> pulled(from, ok));
    }
    node.runLater(Duration.ofMillis(300), this::tick);
  }

  private synchronized void pulled(long from, PullOk reply) {
    values.addAll(reply.values());
    cursor = Math.max(cursor, from + reply.values().size()); // the mistake
  }
}
