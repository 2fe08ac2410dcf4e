package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import glomers.workbench.run.SampleProgram;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/**
 * Sends each value from a client to each peer once, so it is wrong if the network loses messages. A
 * subclass does one thing in another way. Not thread-safe.
 */
public class SendsOnce implements SampleProgram {
  protected Collection<Long> values = new TreeSet<>();
  protected List<String> neighbours = List.of();
  protected Node node;

  @Override
  public void start(Node started, List<String> args) {
    node = started;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
  }

  protected void broadcast(Request<Broadcast> request) {
    values.add(request.body().message());
    if (!isFromPeer(request)) {
      targets().forEach(peer -> send(peer, request.body()));
    }
    reply(request, new BroadcastOk());
  }

  protected void read(Request<Read> request) {
    reply(request, new ReadOk(List.copyOf(values)));
  }

  protected void topology(Request<Topology> request) {
    neighbours = request.body().topology().get(node.id());
    reply(request, new TopologyOk());
  }

  /** Returns the nodes that get a client's value. */
  protected List<String> targets() {
    return node.peers();
  }

  protected void send(String peer, Broadcast value) {
    node.send(peer, value);
  }

  protected void reply(Request<?> request, Body body) {
    node.reply(request, body);
  }

  protected final boolean isFromPeer(Request<?> request) {
    return node.peers().contains(request.src());
  }
}
