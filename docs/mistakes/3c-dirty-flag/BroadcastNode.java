package broadcast;

import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;

/** Wrong: a reply clears its peer's flag, even if a new value has arrived meanwhile. */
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
      dirty.addAll(node.peers());
    }
    node.reply(request, new BroadcastOk());
  }

  record State(List<Long> values) implements Body {}

  record StateOk() implements Body {}

  private final Set<String> dirty = new TreeSet<>();

  private void begin() {
    node.on(State.class, this::state);
    node.runLater(Duration.ofMillis(250), this::tick);
  }

  private synchronized void state(Request<State> request) {
    values.addAll(request.body().values());
    node.reply(request, new StateOk());
  }

  private synchronized void tick() {
    for (String peer : dirty) {
      node.rpc(peer, new State(List.copyOf(values)), StateOk.class, Duration.ofSeconds(5))
          .thenAccept(_ -> clean(peer));
    }
    node.runLater(Duration.ofMillis(250), this::tick);
  }

  private synchronized void clean(String peer) {
    dirty.remove(peer); // the mistake
  }
}
