package glomers.workbench.crash;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Syncs each value before it acknowledges it, and sends it to all others until they do. It logs
 * what it finds on its disk, and the requests that it gets.
 */
final class DiskNode implements SampleProgram {
  private final Mistake mistake;
  private final Set<Long> values = new LinkedHashSet<>();
  private Node node;

  enum Mistake {
    NONE,
    WITHOUT_SYNC,
    REPLIES_FIRST,
    OFFERS_ONCE
  }

  DiskNode(Mistake mistake) {
    this.mistake = mistake;
  }

  static DiskNode correct() {
    return new DiskNode(Mistake.NONE);
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.disk().records().forEach(record -> values.add(Long.valueOf(record)));
    node.log("found " + values);
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
    node.on(Topology.class, this::topology);
  }

  private void topology(Request<Topology> request) {
    node.log("got topology");
    node.reply(request, new TopologyOk());
    if (mistake != Mistake.OFFERS_ONCE) {
      values.forEach(this::offer);
    }
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    node.log("got " + value);
    if (mistake == Mistake.REPLIES_FIRST) {
      node.reply(request, new BroadcastOk());
    }
    if (values.add(value)) {
      node.disk().append(Long.toString(value));
      if (mistake != Mistake.WITHOUT_SYNC) {
        node.disk().sync();
      }
      offer(value);
    }
    if (mistake != Mistake.REPLIES_FIRST) {
      node.reply(request, new BroadcastOk());
    }
  }

  private void offer(long value) {
    node.peers().forEach(peer -> offer(peer, value));
  }

  private void offer(String peer, long value) {
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofMillis(500))
        .whenComplete((ok, failure) -> {
          if (failure != null) {
            offer(peer, value);
          }
        });
  }
}
