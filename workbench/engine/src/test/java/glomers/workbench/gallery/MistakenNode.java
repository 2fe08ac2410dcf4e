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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A solution of 3c with one beginner's mistake, which has a name. Wrong on purpose: the ladder must
 * stop at the step that the mistake is about.
 */
public final class MistakenNode implements SampleProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);
  private static final int GIVES_UP_AFTER = 10;

  private final String mistake;
  private final Collection<Long> values;
  private final Map<Long, Set<String>> unacked = new HashMap<>(); // value to peers
  private List<String> neighbours = List.of();
  private Node node;
  private int requests;

  public MistakenNode(String mistake) {
    this.mistake = mistake;
    values = is("compares with the last fifty values") ? new ArrayList<>() : new LinkedHashSet<>();
  }

  /** A sign of life. */
  record Hello() implements Body {}

  /** Several values in one message, as bits. */
  record Bits(long bits) implements Body {}

  private boolean is(String name) {
    return mistake.equals(name);
  }

  @Override
  public void start(Node started, List<String> args) {
    node = started;
    if (is("throws when it starts")) {
      throw new IllegalStateException("not ready");
    }
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    if (!is("has no handler for topology")) {
      node.on(Topology.class, this::topology);
    }
    if (is("registers a handler twice")) {
      node.on(Read.class, this::read);
    }
    node.on(Bits.class, this::bits);
    node.on(Hello.class, request -> onceMore(request.src()));
    if (is("takes a sign of life for an acknowledgement")) {
      node.runLater(RETRY_INTERVAL, this::hello);
    }
  }

  private void topology(Request<Topology> request) {
    neighbours = request.body().topology().getOrDefault(node.id(), List.of());
    boolean wrong = is("answers topology with broadcast_ok");
    node.reply(request, wrong ? new BroadcastOk() : new TopologyOk());
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    boolean fromPeer = node.peers().contains(request.src());
    boolean isNew = store(value);
    if (!isNew && !fromPeer && is("answers a client only once for each value")) {
      return;
    }
    if (!fromPeer && is("answers after six seconds")) {
      node.runLater(Duration.ofSeconds(6), () -> node.reply(request, new BroadcastOk()));
    } else if (isNew || !fromPeer || !is("acknowledges only what is new")) {
      node.reply(request, new BroadcastOk());
    }
    if (tells(isNew, fromPeer)) {
      tell(value, request.src());
    }
  }

  /** Stores a value; whether it is new. */
  private boolean store(long value) {
    switch (mistake) {
      case "compares with the last fifty values" -> {
        long older = Math.max(0, values.size() - 50L);
        return values.stream().skip(older).noneMatch(each -> each == value) && values.add(value);
      }
      case "never stores" -> {
        return true;
      }
      case "crashes on the second value" -> {
        if (!values.isEmpty()) {
          throw new IndexOutOfBoundsException("Index 1 out of bounds for length 1");
        }
      }
      case "keeps only the last value" -> values.clear();
      case "keeps values for fifteen seconds" ->
          node.runLater(Duration.ofSeconds(15), () -> values.remove(value));
      case "clears its list now and then" -> {
        if (requests++ == 0) {
          node.runLater(Duration.ofSeconds(15), values::clear);
        }
      }
      default -> {}
    }
    return values.add(value);
  }

  /** Whether it tells peers of a value. */
  private boolean tells(boolean isNew, boolean fromPeer) {
    return switch (mistake) {
      case "tells nobody" -> false;
      case "tells of fifteen values" -> isNew && !fromPeer && ++requests <= 15;
      case "sends on for ever, but not back", "sends on for ever along the topology" -> true;
      case "sends each new value to all its peers",
          "sends each new value on to all",
          "compares names with !=",
          "repeats what was acknowledged",
          "acknowledges only what is new" ->
          isNew;
      default -> isNew && !fromPeer;
    };
  }

  private void tell(long value, String src) {
    List<String> peers = node.peers();
    List<String> others = peers.stream().filter(peer -> !peer.equals(src)).toList();
    switch (mistake) {
      case "sends on for ever, but not back", "sends each new value on to all" ->
          others.forEach(peer -> send(peer, value));
      case "sends on for ever along the topology" ->
          neighbours.stream().filter(each -> !each.equals(src)).forEach(each -> send(each, value));
      case "sends each new value to all its peers" -> peers.forEach(peer -> send(peer, value));
      case "compares names with !=" ->
          peers.stream().filter(peer -> peer != src).forEach(peer -> send(peer, value));
      case "sends values as 64 bits" ->
          peers.forEach(peer -> node.send(peer, new Bits(1L << value)));
      case "sends twice" -> {
        peers.forEach(peer -> send(peer, value));
        node.runLater(RETRY_INTERVAL, () -> peers.forEach(peer -> send(peer, value)));
      }
      case "sends each value five hundred times" ->
          peers.forEach(peer -> Collections.nCopies(500, value).forEach(each -> send(peer, each)));
      case "waits a second before it sends" ->
          node.runLater(Duration.ofSeconds(1), () -> peers.forEach(peer -> send(peer, value)));
      case "repeats what was acknowledged" -> others.forEach(peer -> repeat(value, peer));
      case "sends every two seconds until the end of time" ->
          peers.forEach(peer -> sendForEver(peer, value, Duration.ofSeconds(2)));
      case "sends every four seconds until the end of time" ->
          peers.forEach(peer -> sendForEver(peer, value, Duration.ofSeconds(4)));
      default -> {
        unacked.put(value, new HashSet<>(others));
        others.forEach(peer -> attempt(value, peer, 0));
      }
    }
  }

  private void send(String peer, long value) {
    node.send(peer, new Broadcast(value));
  }

  private void sendForEver(String peer, long value, Duration interval) {
    send(peer, value);
    node.runLater(interval, () -> sendForEver(peer, value, interval));
  }

  private void repeat(long value, String peer) {
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, RPC_TIMEOUT)
        .thenAccept(ok -> repeat(value, peer));
  }

  private void attempt(long value, String peer, int attempts) {
    boolean givesUp = is("gives up after ten attempts") && attempts == GIVES_UP_AFTER;
    if (givesUp || !unacked.get(value).contains(peer)) {
      return;
    }
    Duration timeout =
        is("waits too little for an acknowledgement")
            ? Duration.ofMillis(150)
            : is("waits a second for an acknowledgement") ? Duration.ofSeconds(1) : RPC_TIMEOUT;
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, timeout)
        .thenAccept(ok -> acknowledged(value, peer));
    Duration interval =
        switch (mistake) {
          case "waits longer each time" ->
              RETRY_INTERVAL.multipliedBy(1L << Math.min(attempts, GIVES_UP_AFTER));
          case "sends without a pause until it is acknowledged" -> Duration.ofNanos(60_000);
          case "sends every two milliseconds until it is acknowledged" -> Duration.ofMillis(2);
          default -> RETRY_INTERVAL;
        };
    if (!is("takes a sign of life for an acknowledgement")) {
      node.runLater(interval, () -> attempt(value, peer, attempts + 1));
    }
  }

  private void hello() {
    node.peers().forEach(peer -> node.send(peer, new Hello()));
    node.runLater(RETRY_INTERVAL, this::hello);
  }

  /** Sends a peer what it has not acknowledged, and forgets it. */
  private void onceMore(String peer) {
    List<Long> missing = new ArrayList<>();
    unacked.forEach((value, peers) -> {
      if (peers.remove(peer)) {
        missing.add(value);
      }
    });
    missing.forEach(value -> send(peer, value));
  }

  private void acknowledged(long value, String peer) {
    Set<String> peers = unacked.get(value);
    boolean counts = is("counts acknowledgements") && !peers.contains(peer) && !peers.isEmpty();
    peers.remove(counts ? peers.iterator().next() : peer);
  }

  private void bits(Request<Bits> request) {
    for (long value = 0; value < Long.SIZE; value++) {
      if ((request.body().bits() >> value & 1) == 1) {
        store(value);
      }
    }
  }

  private void read(Request<Read> request) {
    List<Long> shown = new ArrayList<>(values);
    if (is("shows each value twice")) {
      shown.addAll(values);
    }
    if (is("makes a list with zeros")) {
      shown.addAll(0, Collections.nCopies(values.size(), 0L));
    }
    node.reply(request, new ReadOk(shown));
  }
}
