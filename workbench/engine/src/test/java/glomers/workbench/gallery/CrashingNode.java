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
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A solution of the challenge {@code crash} with one mistake, which has a name. Without a disk, it
 * asks its peers for what they have. It numbers its own requests, so that a late reply can be taken
 * for another.
 */
public final class CrashingNode implements SampleProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final int FIFTY = 50;

  private final String mistake;
  private final Set<Long> values = new LinkedHashSet<>();
  private final Set<Delivery> due = new HashSet<>();
  private final Map<String, Delivery> asked = new HashMap<>(); // by peer and number
  private final Map<String, Long> numbers = new HashMap<>(); // the last one for each peer
  private Node node;

  public CrashingNode(String mistake) {
    this.mistake = mistake;
  }

  /** A value for another node. */
  record Offer(long number, long value) implements Body {}

  /** The reply. */
  record Taken(long number) implements Body {}

  /** A value that a peer may lack. */
  private record Delivery(String peer, long value) {}

  private boolean is(String... names) {
    return List.of(names).contains(mistake);
  }

  private boolean asksPeers() {
    return mistake.endsWith("asks its peers");
  }

  @Override
  public void start(Node started, List<String> args) {
    node = started;
    node.disk().records().stream()
        .filter(record -> !is("never reads its disk, and asks its peers"))
        .limit(is("finds only fifty values") ? FIFTY : Long.MAX_VALUE)
        .forEach(record -> values.add(Long.valueOf(record)));
    if (is("syncs every ten seconds, and asks its peers")) {
      sync();
    }
    node.on(Topology.class, this::topology);
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(values))));
    node.on(
        Broadcast.class,
        request -> take(request.body().message(), true, () -> reply(request, new BroadcastOk())));
    node.on(
        Offer.class,
        request ->
            take(
                request.body().value(),
                false,
                () -> node.send(request.src(), new Taken(request.body().number()))));
    node.on(
        Taken.class,
        request -> due.remove(asked.get(request.src() + " " + request.body().number())));
  }

  private void sync() {
    node.disk().sync();
    node.runLater(Duration.ofSeconds(10), this::sync);
  }

  private void reply(Request<?> request, Body body) {
    node.reply(request, body);
  }

  private void topology(Request<Topology> request) {
    node.reply(request, new TopologyOk());
    if (asksPeers()) {
      node.peers().forEach(this::ask);
    } else if (is("sends its values once after a crash")) {
      values.forEach(value -> node.peers().forEach(peer -> node.send(peer, new Offer(0, value))));
    } else if (!is("sends nothing again after a crash")) {
      values.forEach(this::offer);
    }
  }

  private void ask(String peer) {
    node.rpc(peer, new Read(), ReadOk.class, Duration.ofSeconds(2))
        .whenComplete((theirs, failure) -> {
          if (failure == null) {
            theirs.messages().forEach(value -> take(value, false, () -> {}));
          } else {
            ask(peer);
          }
        });
  }

  private void take(long value, boolean fromClient, Runnable reply) {
    boolean repliesFirst =
        is("replies before it syncs", "replies before it tells anybody, and asks its peers")
            || (is("replies to nodes before it syncs") && !fromClient);
    if (repliesFirst) {
      reply.run();
    }
    if (values.add(value)) {
      store(value, fromClient);
      offer(value);
    }
    if (!repliesFirst) {
      reply.run();
    }
  }

  private void store(long value, boolean fromClient) {
    if (is("keeps its values in memory", "asks its peers")
        || is("replies before it tells anybody, and asks its peers")
        || (is("stores only what clients send") && !fromClient)
        || (is("stores only fifty values") && values.size() > FIFTY)) {
      return;
    }
    node.disk().append((is("writes what it can't parse") ? " " : "") + value);
    if (is("syncs after a while")) {
      node.runLater(Duration.ofMillis(100), node.disk()::sync);
    } else if (!is("never syncs", "syncs every ten seconds, and asks its peers")
        && (fromClient || !is("syncs only what clients send"))) {
      node.disk().sync();
    }
  }

  private void offer(long value) {
    for (String peer : node.peers()) {
      Delivery delivery = new Delivery(peer, value);
      due.add(delivery);
      send(delivery);
    }
  }

  private void send(Delivery delivery) {
    if (due.contains(delivery)) {
      long number = number(delivery.peer());
      asked.put(delivery.peer() + " " + number, delivery);
      node.send(delivery.peer(), new Offer(number, delivery.value()));
      node.runLater(RETRY_INTERVAL, () -> send(delivery));
    }
  }

  /** A number that no earlier request had, not even one from before a crash. */
  private long number(String peer) {
    String counter = is("numbers the requests to each peer from 1") ? peer : "";
    boolean startsOver = is("numbers its requests from 1") || !counter.isEmpty();
    return numbers.merge(counter, startsOver ? 1 : node.nanoTime() + 1, (last, first) -> last + 1);
  }
}
