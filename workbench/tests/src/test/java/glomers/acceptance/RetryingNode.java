package glomers.acceptance;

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
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A sample that resends a client's value to each peer every half second until the peer replies.
 * Simulations that need exact times use it instead of 3c, which readers edit. Not thread-safe.
 */
public final class RetryingNode implements NodeProgram {
  static final String NAME = "retrying";

  private final Set<Long> values = new LinkedHashSet<>();
  private final Set<String> acknowledged = new LinkedHashSet<>();
  private Node node;

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
    node.on(Broadcast.class, this::broadcast);
  }

  private void broadcast(Request<Broadcast> request) {
    values.add(request.body().message());
    node.reply(request, new BroadcastOk());
    if (!node.peers().contains(request.src())) {
      node.peers().forEach(peer -> send(peer, request.body()));
    }
  }

  private void send(String peer, Broadcast body) {
    String delivery = peer + " " + body.message();
    if (!acknowledged.contains(delivery)) {
      node.rpc(peer, body, BroadcastOk.class, Duration.ofSeconds(10))
          .thenRun(() -> acknowledged.add(delivery));
      node.runLater(Duration.ofMillis(500), () -> send(peer, body));
    }
  }
}
