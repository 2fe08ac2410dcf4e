package glomers.workbench.program.executable;

import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A node that does what most programs do first, so that {@link NodeArchive} learns which classes
 * they load. It runs in a process of its own, and must use no other class of the workbench.
 */
final class NodeRehearsal implements NodeProgram {
  static final String INPUT =
      """
      {"src":"c0","dest":"n0","body":{"type":"init","msg_id":1,"node_id":"n0","node_ids":["n0"]}}
      {"src":"n1","dest":"n0","body":{"type":"topology","msg_id":1,"topology":{"n0":["n1"]}}}
      {"src":"n1","dest":"n0","body":{"type":"broadcast","msg_id":2,"message":7}}
      {"src":"n1","dest":"n0","body":{"type":"gossip_ok","in_reply_to":1,"count":1}}
      {"src":"n1","dest":"n0","body":{"type":"gossip","msg_id":3,"list":[7],"map":{"n1":[7]}}}
      {"src":"n1","dest":"n0","body":{"type":"read","msg_id":4}}
      """;

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private record Gossip(List<Long> list, Map<String, Set<Long>> map) implements Body {}

  private record GossipOk(long count) implements Body {}

  public static void main(String[] args) {
    StdioNode.main(NodeRehearsal::new, args);
  }

  @Override
  public String name() {
    return "rehearsal";
  }

  @Override
  public void start(Node node, List<String> args) {
    Gossip gossip = new Gossip(List.of(7L), Map.of("n0", Set.of(7L)));
    node.every(MINUTE, () -> {});
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(gossip.list)));
    node.on(Gossip.class, request -> node.reply(request, new GossipOk(1)));
    node.on(
        Body.Broadcast.class,
        request ->
            node.rpc("n1", gossip, GossipOk.class, MINUTE)
                .thenAccept(ok -> node.log(request.src() + " sent " + ok + ok.hashCode())));
  }
}
