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
      node.peers().forEach(peer -> Queues.of(peer).addFirst(value));
    }
    node.reply(request, new BroadcastOk());
  }

  record One(long value) implements Body {}
  record OneOk() implements Body {}

  static final class Queues {
    private static final Map<String, Deque<Long>> ALL = new HashMap<>();

    static Deque<Long> of(String peer) {
      return ALL.computeIfAbsent(peer, p -> new ArrayDeque<>());
    }
  }

  private void begin() {
    node.on(One.class, this::one);
    node.runLater(Duration.ofMillis(50), this::tick);
  }

  private synchronized void one(Request<One> request) {
    values.add(request.body().value());
    node.reply(request, new OneOk());
  }

  private synchronized void tick() {
    for (String peer : node.peers()) {
      Long oldest = Queues.of(peer).peekLast();
      if (oldest != null) {
        node.rpc(peer, new One(oldest), OneOk.class, Duration.ofSeconds(5)).thenAccept(ok -> acked(peer));
      }
    }
    node.runLater(Duration.ofMillis(50), this::tick);
  }

  private synchronized void acked(String peer) {
    Queues.of(peer).pollFirst(); // the mistake
  }
}
