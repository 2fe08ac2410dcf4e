package glomers.workbench.correct;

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
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An ordinary solution of 3c: it sends each new value to every peer until the peer acknowledges it.
 * A subclass does one thing in another way. Thread-safe.
 */
public class FanOut implements SampleProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /** Far above all intervals, so that a slow acknowledgement still counts. */
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);

  private final Set<Long> values = new LinkedHashSet<>(); // guarded by this
  private final Map<Long, Set<String>> unacked = new HashMap<>(); // value to peers; guarded by this
  List<Long> args = List.of();
  volatile List<String> neighbours = List.of();
  Node node;

  @Override
  public void start(Node started, List<String> numbers) {
    node = started;
    args = numbers.stream().map(Long::valueOf).toList();
    node.on(Broadcast.class, this::broadcast);
    node.on(ReadOk.class, this::receive);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
  }

  void broadcast(Request<Broadcast> request) {
    List<Long> fresh = add(List.of(request.body().message()));
    reply(request, new BroadcastOk());
    fresh.forEach(value -> deliver(value, targets(request.src())));
  }

  /** Handles a list of values from a peer. */
  void receive(Request<ReadOk> request) {
    add(request.body().messages());
  }

  void read(Request<Read> request) {
    reply(request, new ReadOk(values()));
  }

  void topology(Request<Topology> request) {
    neighbours = request.body().topology().getOrDefault(node.id(), List.of());
    reply(request, new TopologyOk());
  }

  void reply(Request<?> request, Body body) {
    node.reply(request, body);
  }

  boolean isFromPeer(Request<?> request) {
    return node.peers().contains(request.src());
  }

  /** Where a new value goes. */
  List<String> targets(String src) {
    return node.peers().stream().filter(peer -> !peer.equals(src)).toList();
  }

  Duration interval(int attempt) {
    return RETRY_INTERVAL;
  }

  synchronized List<Long> values() {
    return List.copyOf(values);
  }

  /** Adds values; returns those that are new. */
  synchronized List<Long> add(Collection<Long> some) {
    return some.stream().filter(values::add).toList();
  }

  void deliver(long value, Collection<String> peers) {
    synchronized (this) {
      unacked.put(value, new HashSet<>(peers));
    }
    peers.forEach(peer -> attempt(value, peer, 0));
  }

  private void attempt(long value, String peer, int number) {
    synchronized (this) {
      if (!unacked.get(value).contains(peer)) {
        return;
      }
    }
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, RPC_TIMEOUT)
        .thenAccept(ok -> acknowledged(value, peer));
    node.runLater(interval(number), () -> attempt(value, peer, number + 1));
  }

  private synchronized void acknowledged(long value, String peer) {
    unacked.get(value).remove(peer);
  }
}
