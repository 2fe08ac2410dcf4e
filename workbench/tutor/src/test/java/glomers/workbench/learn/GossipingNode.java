package glomers.workbench.learn;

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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A solution of the challenge {@code crash} that sends batches, and syncs once for each. */
final class GossipingNode implements SampleProgram {
  /** When it syncs a batch, given which of its values are new. */
  enum Syncs {
    IF_ANY_IS_NEW(isNew -> isNew.contains(true)),
    IF_THE_FIRST_IS_NEW(isNew -> isNew.get(0)),
    IF_THE_LAST_IS_NEW(isNew -> isNew.get(isNew.size() - 1)),
    IF_ALL_ARE_NEW(isNew -> !isNew.contains(false));

    @SuppressWarnings("ImmutableEnumChecker") // without state
    final Predicate<List<Boolean>> test;

    Syncs(Predicate<List<Boolean>> test) {
      this.test = test;
    }
  }

  record Gossip(List<Long> values) implements Body {}

  record GossipOk() implements Body {}

  private final Syncs syncs;
  private final Set<Long> values = new TreeSet<>();
  private final Map<String, Set<Long>> unacked = new TreeMap<>();
  private Node node;

  GossipingNode(Syncs syncs) {
    this.syncs = syncs;
  }

  @Override
  public void start(Node started, List<String> args) {
    node = started;
    node.disk().records().forEach(record -> values.add(Long.valueOf(record)));
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
    node.on(Topology.class, this::topology);
    node.on(Broadcast.class, this::broadcast);
    node.on(Gossip.class, this::gossip);
  }

  private void topology(Request<Topology> request) {
    node.peers().forEach(peer -> unacked.put(peer, new TreeSet<>(values)));
    node.reply(request, new TopologyOk());
    send();
  }

  private void broadcast(Request<Broadcast> request) {
    store(request.body().message());
    node.disk().sync();
    unacked.values().forEach(own -> own.add(request.body().message()));
    node.reply(request, new BroadcastOk());
  }

  private void gossip(Request<Gossip> request) {
    List<Boolean> isNew = new ArrayList<>();
    request.body().values().forEach(value -> isNew.add(store(value)));
    if (syncs.test.test(isNew)) {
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

  private void send() {
    unacked.forEach((peer, own) -> {
      List<Long> batch = List.copyOf(own);
      if (!batch.isEmpty()) {
        node.rpc(peer, new Gossip(batch), GossipOk.class, Duration.ofSeconds(5))
            .thenAccept(ok -> batch.forEach(own::remove));
      }
    });
    node.runLater(Duration.ofMillis(200), this::send);
  }
}
