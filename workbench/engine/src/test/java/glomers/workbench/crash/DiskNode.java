package glomers.workbench.crash;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Topology;
import glomers.workbench.gallery.SendsOnce;
import java.time.Duration;
import java.util.List;

/**
 * Syncs each value before it acknowledges it, and sends it to all others until they do. It logs
 * what it finds on its disk, and the requests that it gets.
 */
final class DiskNode extends SendsOnce {
  private final Mistake mistake;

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
  public void start(Node started, List<String> args) {
    super.start(started, args);
    node.disk().records().forEach(record -> values.add(Long.valueOf(record)));
    node.log("found " + values);
  }

  @Override
  protected void topology(Request<Topology> request) {
    node.log("got topology");
    super.topology(request);
    if (mistake != Mistake.OFFERS_ONCE) {
      values.forEach(this::offer);
    }
  }

  @Override
  protected void broadcast(Request<Broadcast> request) {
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
