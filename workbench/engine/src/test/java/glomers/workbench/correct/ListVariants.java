package glomers.workbench.correct;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Correct solutions of 3c that send lists of values. */
final class ListVariants {
  private ListVariants() {}

  /** It does not send a new value on, but does something for ever, at an interval in ms. */
  private static class Periodic extends FanOut {
    @Override
    public void start(Node started, List<String> numbers) {
      super.start(started, numbers);
      node.runLater(interval(0), () -> round(0));
    }

    @Override
    List<String> targets(String src) {
      return List.of();
    }

    @Override
    Duration interval(int attempt) {
      return Duration.ofMillis(args.get(0));
    }

    void round(int number) {
      node.runLater(interval(0), () -> round(number + 1));
    }
  }

  /** It reads from one peer after another. */
  static final class PullsOnly extends Periodic {
    @Override
    void round(int number) {
      List<String> peers = node.peers();
      if (!peers.isEmpty()) {
        node.rpc(peers.get(number % peers.size()), new Read(), ReadOk.class, Duration.ofSeconds(10))
            .thenAccept(ok -> add(ok.messages()));
      }
      super.round(number);
    }
  }

  /** It sends all its values to every peer. */
  static final class PushesAll extends Periodic {
    @Override
    void round(int number) {
      node.peers().forEach(peer -> node.send(peer, new ReadOk(values())));
      super.round(number);
    }
  }

  /** It sends new values to each peer ten times a second, as a batch in one request. */
  static final class Batches extends FanOut {
    private static final Duration INTERVAL = Duration.ofMillis(100);

    /** Longer than an answer takes on a slow network, or else it would send for ever there. */
    private static final Duration RPC_TIMEOUT = Duration.ofSeconds(3);

    private final Map<String, Set<Long>> pending = new TreeMap<>(); // by peer; guarded by itself

    @Override
    public void start(Node started, List<String> numbers) {
      super.start(started, numbers);
      node.runLater(INTERVAL, this::flush);
    }

    @Override
    void receive(Request<ReadOk> request) {
      add(request.body().messages()).forEach(value -> deliver(value, targets(request.src())));
      node.reply(request, new BroadcastOk());
    }

    @Override
    void deliver(long value, Collection<String> peers) {
      peers.forEach(peer -> enqueue(peer, List.of(value)));
    }

    private void enqueue(String peer, Collection<Long> batch) {
      synchronized (pending) {
        of(pending, peer).addAll(batch);
      }
    }

    private void flush() {
      for (String peer : node.peers()) {
        List<Long> batch;
        synchronized (pending) {
          batch = take(pending, peer);
        }
        if (!batch.isEmpty()) {
          node.rpc(peer, new ReadOk(batch), BroadcastOk.class, RPC_TIMEOUT)
              .exceptionally(timeout -> {
                enqueue(peer, batch);
                return null;
              });
        }
      }
      node.runLater(INTERVAL, this::flush);
    }
  }

  /**
   * Its values are not requests. It acknowledges a peer's values together, along with the next
   * value for that peer, or after an interval if there is none.
   */
  static final class AcknowledgesLater extends FanOut {
    private final Map<String, Set<Long>> unacked = new TreeMap<>(); // by peer; guarded by this
    private final Map<String, Set<Long>> received = new TreeMap<>(); // the same
    private boolean timer; // whether a timer is set; guarded by this

    @Override
    synchronized void broadcast(Request<Broadcast> request) {
      if (isFromPeer(request)) {
        of(received, request.src()).add(request.body().message());
      }
      super.broadcast(request);
      setTimer();
    }

    @Override
    synchronized void receive(Request<ReadOk> acknowledgement) {
      of(unacked, acknowledgement.src()).removeAll(acknowledgement.body().messages());
    }

    @Override
    void deliver(long value, Collection<String> peers) {
      for (String peer : peers) {
        of(unacked, peer).add(value);
        send(peer, value);
      }
    }

    private void send(String peer, long value) {
      acknowledge(peer);
      node.send(peer, new Broadcast(value));
    }

    private void acknowledge(String peer) {
      List<Long> values = take(received, peer);
      if (!values.isEmpty()) {
        node.send(peer, new ReadOk(values));
      }
    }

    private void setTimer() {
      boolean needed =
          Stream.of(unacked, received)
              .flatMap(sets -> sets.values().stream())
              .anyMatch(values -> !values.isEmpty());
      if (needed && !timer) {
        timer = true;
        node.runLater(Duration.ofMillis(300), this::retry);
      }
    }

    private synchronized void retry() {
      timer = false;
      for (String peer : node.peers()) {
        acknowledge(peer);
        of(unacked, peer).forEach(value -> send(peer, value));
      }
      setTimer();
    }
  }

  private static Set<Long> of(Map<String, Set<Long>> sets, String peer) {
    return sets.computeIfAbsent(peer, first -> new TreeSet<>());
  }

  /** Empties a peer's set, and returns what was in it. */
  private static List<Long> take(Map<String, Set<Long>> sets, String peer) {
    List<Long> values = List.copyOf(of(sets, peer));
    sets.remove(peer);
    return values;
  }
}
