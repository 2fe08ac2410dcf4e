package glomers.workbench.run;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Sends a message at a fixed interval, for ever: to every other node, or only to the neighbours
 * that {@code topology} suggests. It contains the values that are new since the previous one, and
 * may be empty.
 */
public final class GossipNode implements SampleProgram {
  private final boolean toNeighbours;
  private final Duration interval;
  private final Set<Long> known = new HashSet<>();
  private final List<Long> values = new ArrayList<>(); // the same, in order
  private final List<Long> fresh = new ArrayList<>();
  private List<String> neighbours = List.of();
  private Node node;

  private GossipNode(boolean toNeighbours, long intervalMillis) {
    this.toNeighbours = toNeighbours;
    interval = Duration.ofMillis(intervalMillis);
  }

  /** Sends to every other node, every 330 ms. */
  public static GossipNode toAll() {
    return new GossipNode(false, 330);
  }

  /** Sends to its suggested neighbours, every 300 ms. */
  public static GossipNode toNeighbours() {
    return new GossipNode(true, 300);
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(ReadOk.class, gossip -> gossip.body().messages().forEach(this::add));
    node.on(Read.class, request -> node.reply(request, new ReadOk(values)));
    node.on(Topology.class, this::topology);
    node.runLater(interval, this::gossip);
  }

  private void gossip() {
    ReadOk gossip = new ReadOk(fresh);
    fresh.clear();
    (toNeighbours ? neighbours : node.peers()).forEach(peer -> node.send(peer, gossip));
    node.runLater(interval, this::gossip);
  }

  private void broadcast(Request<Broadcast> request) {
    add(request.body().message());
    node.reply(request, new BroadcastOk());
  }

  private void add(long value) {
    if (known.add(value)) {
      values.add(value);
      fresh.add(value);
    }
  }

  private void topology(Request<Topology> request) {
    neighbours = request.body().topology().get(node.id());
    node.reply(request, new TopologyOk());
  }
}
