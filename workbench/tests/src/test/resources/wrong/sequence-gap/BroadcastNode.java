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
      long seq = ++last;
      node.peers().forEach(peer -> unacked.computeIfAbsent(peer, p -> new TreeMap<>()).put(seq, value));
    }
    node.reply(request, new BroadcastOk());
  }

  record Item(long seq, long value) implements Body {}
  record ItemOk() implements Body {}
  private final Map<String, TreeMap<Long, Long>> unacked = new HashMap<>();
  private final Map<String, Long> highest = new HashMap<>();
  private long last;

  private void begin() {
    node.on(Item.class, this::item);
    node.runLater(Duration.ofMillis(300), this::tick);
  }

  private synchronized void item(Request<Item> request) {
    if (request.body().seq() > highest.getOrDefault(request.src(), 0L)) { // the mistake
      highest.put(request.src(), request.body().seq());
      values.add(request.body().value());
    }
    node.reply(request, new ItemOk());
  }

  private synchronized void tick() {
    unacked.forEach((peer, items) -> items.forEach((seq, value) ->
        node.rpc(peer, new Item(seq, value), ItemOk.class, Duration.ofSeconds(5)).thenAccept(ok -> acked(peer, seq))));
    node.runLater(Duration.ofMillis(300), this::tick);
  }

  private synchronized void acked(String peer, long seq) {
    unacked.get(peer).remove(seq);
  }
}
