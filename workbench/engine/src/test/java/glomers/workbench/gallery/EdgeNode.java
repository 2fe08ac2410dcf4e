package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends each value from a client to each peer until the peer acknowledges it, and keeps all values
 * on its disk. It has one mistake, which seeds rarely or never show.
 */
public final class EdgeNode implements SampleProgram {
  record Gossip(long value) implements Body {}

  record GossipOk() implements Body {}

  record Sum(int size, long sum) implements Body {}

  record All(List<Long> values) implements Body {}

  private final String mistake;
  private final Set<Long> values = new LinkedHashSet<>();
  private final Set<Long> own = new LinkedHashSet<>();
  private final Set<String> unacknowledged = new LinkedHashSet<>();
  private final Set<String> sent = new LinkedHashSet<>();
  private final StringBuilder written = new StringBuilder();
  private Node node;
  private Map<String, List<String>> neighbours = Map.of();
  private long last = -1; // from a peer

  public EdgeNode(String mistake) {
    this.mistake = mistake;
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    for (String line : node.disk().records()) {
      long value = Long.parseLong(line.substring(1));
      values.add(value);
      if (line.startsWith(is("resends only what peers sent") ? "p" : "c")) {
        own.add(value);
      }
    }
    node.on(Body.Topology.class, this::topology);
    node.on(Body.Read.class, read -> node.reply(read, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Broadcast.class, this::broadcast);
    node.on(Gossip.class, this::gossip);
    node.on(Sum.class, this::sum);
    node.on(All.class, all -> values.addAll(all.body().values()));
    if (mistake.contains("ticks")) {
      node.every(Duration.ofMillis(700), this::tick);
    }
  }

  private void tick() {
    boolean isAlone = node.peers().isEmpty() && is("ticks for peers it can't see");
    List<String> peers =
        isAlone || mistake.startsWith("none") ? node.peers() : neighbours.get(node.id());
    peers.forEach(peer -> node.send(peer, new All(List.copyOf(values))));
  }

  private void topology(Request<Body.Topology> request) {
    neighbours = request.body().topology();
    own.forEach(value -> spread(value, is("resends for ten seconds") ? 20 : Integer.MAX_VALUE));
    if (is("compares sums")) {
      sendSums();
    }
    if (is("sets a million timers")) {
      node.runLater(Duration.ofMinutes(5), () -> repeatAndFail(1_000_000, () -> {}));
    }
    if (is("sends ten megabytes")) {
      All large = new All(Collections.nCopies(5_000, Long.MAX_VALUE));
      node.runLater(
          Duration.ofMinutes(5),
          () -> repeatAndFail(100, () -> node.send(node.peers().get(0), large)));
    }
    node.reply(request, new Body.TopologyOk());
  }

  private void repeatAndFail(int times, Runnable work) {
    if (times == 0) {
      throw new IllegalStateException("the run was not stopped");
    }
    work.run();
    node.runLater(Duration.ofNanos(200_000), () -> repeatAndFail(times - 1, work));
  }

  private void broadcast(Request<Body.Broadcast> request) {
    long value = request.body().message();
    store("c", value);
    spread(value, is("compares sums") ? 1 : attempts());
    node.reply(request, new Body.BroadcastOk());
  }

  private int attempts() {
    return is("tries 1000 times") ? 1000 : is("tries for seven seconds") ? 14 : Integer.MAX_VALUE;
  }

  private void gossip(Request<Gossip> request) {
    long value = request.body().value();
    if (!is("expects values to grow") || value > last) {
      store("p", is("stores positions") ? values.size() : is("casts to int") ? (int) value : value);
    }
    last = value;
    node.reply(request, new GossipOk());
  }

  private void store(String origin, long value) {
    if (is("has room for 128 values") && values.size() == 128) {
      return;
    }
    if (is("has room for 1000 values") && values.size() == 1000) {
      throw new IllegalStateException("full");
    }
    if (values.add(value) && !(is("searches its records") && written.indexOf(value + ";") >= 0)) {
      written.append(value).append(';');
      node.disk().append(origin + value);
      node.disk().sync();
    }
  }

  private void spread(long value, int attempts) {
    for (String peer : node.peers()) {
      boolean isFull = is("queues 100 values") && unacknowledged.size() == 100;
      boolean seemsSent = is("has ambiguous keys") && !sent.add(peer + value); // n1 + 24 is n12 + 4
      if (!isFull && !seemsSent && !(is("knows ten peers") && peer.length() > 2)) {
        unacknowledged.add(peer + " " + value);
        send(peer, value, sendsOnceTo(peer) ? 1 : attempts);
      }
    }
  }

  private boolean sendsOnceTo(String peer) {
    int from = node.nodeIds().indexOf(node.id());
    int to = node.nodeIds().indexOf(peer);
    return (is("retries only to ten peers") && to >= 10)
        || (is("trusts its group of six") && from / 6 == to / 6)
        || (is("trusts the link n5 -> n17") && from == 5 && to == 17);
  }

  private void send(String peer, long value, int attempts) {
    if (attempts > 0 && unacknowledged.contains(peer + " " + value)) {
      node.rpc(peer, new Gossip(value), GossipOk.class, Duration.ofSeconds(5))
          .thenRun(() -> unacknowledged.remove(peer + " " + value));
      int made = Integer.MAX_VALUE - attempts;
      long millis = is("backs off gently") ? (long) (300 * Math.pow(1.2, made)) : 500;
      node.runLater(Duration.ofMillis(millis), () -> send(peer, value, attempts - 1));
    }
  }

  private void sendSums() {
    node.peers().forEach(peer -> node.send(peer, sum()));
    node.runLater(Duration.ofMillis(500), this::sendSums);
  }

  private void sum(Request<Sum> request) {
    if (!request.body().equals(sum())) {
      node.send(request.src(), new All(List.copyOf(values)));
    }
  }

  private Sum sum() {
    return new Sum(values.size(), values.stream().mapToLong(Long::longValue).sum());
  }

  private boolean is(String name) {
    return mistake.equals(name);
  }
}
