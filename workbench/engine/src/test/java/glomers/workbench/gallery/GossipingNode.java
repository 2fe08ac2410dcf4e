package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A solution of the challenge {@code crash} that sends batches, and syncs once for each. */
public final class GossipingNode extends SendsOnce {

  record Gossip(List<Long> values) implements Body {}

  record GossipOk() implements Body {}

  private final String mistake;

  private final Map<String, Set<Long>> unacked = new TreeMap<>();

  public GossipingNode(String mistake) {
    this.mistake = mistake;
  }

  @Override
  public void start(Node started, List<String> args) {
    super.start(started, args);
    node.disk().records().forEach(record -> values.add(Long.valueOf(record)));

    node.on(Gossip.class, this::gossip);
  }

  @Override
  protected void topology(Request<Topology> request) {
    node.peers().forEach(peer -> unacked.put(peer, new TreeSet<>(values)));
    super.topology(request);
    flush();
  }

  @Override
  protected void broadcast(Request<Broadcast> request) {
    store(request.body().message());
    node.disk().sync();
    unacked.values().forEach(own -> own.add(request.body().message()));
    node.reply(request, new BroadcastOk());
  }

  private void gossip(Request<Gossip> request) {
    List<Boolean> isNew = new ArrayList<>();
    request.body().values().forEach(value -> isNew.add(store(value)));
    boolean syncs =
        switch (mistake) {
          case "syncs if the first value is new" -> isNew.getFirst();
          case "syncs if the last value is new" -> isNew.getLast();
          case "syncs if all values are new" -> !isNew.contains(false);
          default -> isNew.contains(true);
        };
    if (syncs) {
      node.disk().sync();
    }
    node.reply(request, new GossipOk());
  }

  private boolean store(long value) {
    boolean isNew = values.add(value);
    if (isNew) {
      node.disk().append(Long.toString(value));
    }
    return isNew;
  }

  private void flush() {
    unacked.forEach((peer, own) -> {
      List<Long> batch = List.copyOf(own);
      if (!batch.isEmpty()) {
        node.rpc(peer, new Gossip(batch), GossipOk.class, Duration.ofSeconds(5))
            .thenAccept(ok -> batch.forEach(own::remove));
      }
    });
    node.runLater(Duration.ofMillis(200), this::flush);
  }
}
