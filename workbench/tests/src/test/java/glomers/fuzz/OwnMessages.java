package glomers.fuzz;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A program whose values also come in a message of its own, with a component of each kind. */
final class OwnMessages implements NodeProgram {
  /** Whether the sender wants to know more. */
  enum Mode {
    PUSH,
    PULL
  }

  record Digest(int size, Optional<String> hash) {}

  record Gossip(
      List<Long> messages, Map<String, Digest> peers, Mode mode, double share, boolean last)
      implements Body {}

  record GossipOk() implements Body {}

  private final Set<Long> values = new LinkedHashSet<>();

  @Override
  public String name() {
    return "own-messages";
  }

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Gossip.class,
        request -> {
          values.addAll(request.body().messages());
          node.reply(request, new GossipOk());
        });
    node.on(
        Body.Broadcast.class,
        request -> {
          values.add(request.body().message());
          node.reply(request, new Body.BroadcastOk());
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
  }
}
