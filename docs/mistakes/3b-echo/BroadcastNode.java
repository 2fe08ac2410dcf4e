package broadcast;

import glomers.common.node.*;
import glomers.common.protocol.Body.*;
import java.util.*;
import java.util.concurrent.ConcurrentHashMap;

/** Wrong: it relays values that it already has, so they circle among three nodes. */
public class BroadcastNode implements NodeProgram {
  final Set<Long> seen = ConcurrentHashMap.newKeySet();
  Node node;

  public String name() {
    return "broadcast";
  }

  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(seen))));
    node.on(
        Broadcast.class,
        request -> {
          seen.add(request.body().message());
          for (String peer : node.peers()) {
            if (!peer.equals(request.src())) node.send(peer, request.body());
          }
          node.reply(request, new BroadcastOk());
        });
  }
}
