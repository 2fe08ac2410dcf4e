package glomers.workbench.correct;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.TopologyOk;
import glomers.common.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Correct solutions of 3c that each do one thing in an unusual way. */
public final class Variants {
  /** Longer than an answer takes, and shorter than the timeout of a client. */
  private static final Duration PATIENCE = Duration.ofMillis(400);

  private Variants() {}

  /** A message that says no more than that its sender is there. */
  record Alive(long round) implements Body {}

  /** A message with a field that is missing. */
  record Thanks(long value, Optional<String> text) implements Body {}

  /** Its arguments are the intervals between its attempts, in ms; the last is repeated. */
  static class RetriesSeldom extends FanOut {
    @Override
    Duration interval(int attempt) {
      return Duration.ofMillis(args.get(Math.min(attempt, args.size() - 1)));
    }
  }

  /** At the same interval, it sends heartbeats, which it counts. */
  static final class CountsItsHeartbeats extends RetriesSeldom {
    @Override
    public void start(Node started, List<String> numbers) {
      super.start(started, numbers);
      node.runLater(interval(0), () -> beat(1));
    }

    private void beat(long round) {
      node.peers().forEach(peer -> node.send(peer, new Alive(round)));
      node.runLater(interval(0), () -> beat(round + 1));
    }
  }

  /** It delays each reply by a time between its two arguments, in ms: replies overtake others. */
  public static final class AnswersLate extends FanOut {
    @Override
    void reply(Request<?> request, Body body) {
      long delay = node.random().nextLong(args.get(0), args.get(1) + 1);
      node.runLater(Duration.ofMillis(delay), () -> super.reply(request, body));
    }
  }

  /**
   * It refuses one in six requests of clients, with a definite error. It refuses reads only until
   * it has a value, because a final read must succeed.
   */
  static final class RefusesNowAndThen extends FanOut {
    @Override
    void broadcast(Request<Broadcast> request) {
      if (!refused(request)) {
        super.broadcast(request);
      }
    }

    @Override
    void read(Request<Read> request) {
      if (!values().isEmpty() || !refused(request)) {
        super.read(request);
      }
    }

    private boolean refused(Request<?> request) {
      boolean refused = !isFromPeer(request) && node.random().nextInt(6) == 0;
      if (refused) {
        reply(request, new Body.Error(ErrorCode.TEMPORARILY_UNAVAILABLE, "not now"));
      }
      return refused;
    }
  }

  static final class ShowsValuesInDescendingOrder extends FanOut {
    @Override
    synchronized List<Long> values() {
      return super.values().stream().sorted(Comparator.reverseOrder()).toList();
    }
  }

  static final class ShufflesReads extends FanOut {
    @Override
    synchronized List<Long> values() {
      List<Long> shown = new ArrayList<>(super.values());
      for (int i = shown.size() - 1; i > 0; i--) {
        Collections.swap(shown, i, node.random().nextInt(i + 1));
      }
      return shown;
    }
  }

  /** On a read, it also sends all its values to a random peer. */
  static final class GossipsWhenRead extends FanOut {
    @Override
    void read(Request<Read> request) {
      super.read(request);
      List<String> peers = node.peers();
      if (!peers.isEmpty()) {
        node.send(peers.get(node.random().nextInt(peers.size())), new ReadOk(values()));
      }
    }
  }

  /** On a client's read, it first reads from every peer, and waits a while for the replies. */
  static final class AsksPeersWhenRead extends FanOut {
    @Override
    void read(Request<Read> request) {
      if (isFromPeer(request)) {
        super.read(request);
        return;
      }
      CompletableFuture<?>[] answers =
          node.peers().stream()
              .map(peer -> node.rpc(peer, new Read(), ReadOk.class, PATIENCE))
              .map(answer -> answer.thenAccept(ok -> add(ok.messages())))
              .map(answer -> answer.exceptionally(timeout -> null).toCompletableFuture())
              .toArray(CompletableFuture<?>[]::new);
      CompletableFuture<Void> unused =
          CompletableFuture.allOf(answers).thenRun(() -> super.read(request));
    }
  }

  /** Besides its replies, it sends messages that answer nothing, and that no handler needs. */
  static final class ThanksPeers extends FanOut {
    @Override
    public void start(Node started, List<String> numbers) {
      super.start(started, numbers);
      node.on(Thanks.class, request -> node.send(request.src(), new TopologyOk()));
    }

    @Override
    void broadcast(Request<Broadcast> request) {
      super.broadcast(request);
      if (isFromPeer(request)) {
        node.send(request.src(), new BroadcastOk());
        node.send(request.src(), new Thanks(request.body().message(), Optional.empty()));
      }
    }
  }

  /** It sends all values to the first node, which sends them to the others. */
  static class ForwardsToLeader extends FanOut {
    @Override
    List<String> targets(String src) {
      String leader = node.nodeIds().get(0);
      if (node.id().equals(leader)) {
        return super.targets(src);
      }
      return src.equals(leader) ? List.of() : List.of(leader);
    }
  }

  /** Before it acknowledges a client's value, it waits a while until the first node has it. */
  static final class WaitsForLeader extends ForwardsToLeader {
    @Override
    void reply(Request<?> request, Body body) {
      String leader = node.nodeIds().get(0);
      if (request.body() instanceof Broadcast value
          && !isFromPeer(request)
          && !node.id().equals(leader)) {
        node.rpc(leader, value, BroadcastOk.class, PATIENCE)
            .whenComplete((ok, timeout) -> super.reply(request, body));
      } else {
        super.reply(request, body);
      }
    }
  }

  /** It sends each new value to its neighbours. */
  public static final class RelaysAlongTopology extends FanOut {
    @Override
    List<String> targets(String src) {
      return neighbours.stream().filter(peer -> !peer.equals(src)).toList();
    }
  }

  /** It sends each new value to the next node, and the last node to the first. */
  static final class SendsRoundARing extends FanOut {
    @Override
    List<String> targets(String src) {
      List<String> ring = node.nodeIds();
      String next = ring.get((ring.indexOf(node.id()) + 1) % ring.size());
      return next.equals(src) || next.equals(node.id()) ? List.of() : List.of(next);
    }
  }
}
