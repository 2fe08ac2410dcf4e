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
        retry(value, new int[] {node.peers().size()}, new HashSet<>());
      }
    }
    node.reply(request, new BroadcastOk());
  }

  private void begin() {}

  private synchronized void retry(long value, int[] missing, Set<String> done) {
    if (missing[0] <= 0) {
      return;
    }
    for (String peer : node.peers()) {
      if (!done.contains(peer)) {
        node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofSeconds(5))
            .thenAccept(ok -> acked(peer, missing, done));
      }
    }
    node.runLater(Duration.ofMillis(300), () -> retry(value, missing, done));
  }

  private synchronized void acked(String peer, int[] missing, Set<String> done) {
    done.add(peer);
    missing[0]--; // the mistake
  }
}
