package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.node.RpcException;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Programs that are each wrong in one way. Each shows only how it differs from its base class. */
public final class Gallery {
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration RPC_TIMEOUT = Duration.ofSeconds(10);

  private Gallery() {}

  /** Returns the program whose class has the given name. */
  public static Supplier<NodeProgram> named(String name) {
    Class<?> type =
        Stream.concat(Stream.of(SendsOnce.class), Stream.of(Gallery.class.getDeclaredClasses()))
            .filter(program -> program.getSimpleName().equals(name))
            .findAny()
            .orElseThrow();
    return () -> {
      try {
        return (NodeProgram) type.getDeclaredConstructor().newInstance();
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
    };
  }

  /** Keeps a list, which can contain a value twice. */
  static final class NoDedup extends SendsOnce {
    NoDedup() {
      values = new ArrayList<>();
    }
  }

  /** Removes a value that arrives a second time. */
  static final class ForgetsOnDuplicate extends SendsOnce {
    @Override
    protected void broadcast(Request<Broadcast> request) {
      boolean isKnown = values.contains(request.body().message());
      super.broadcast(request);
      if (isKnown) {
        values.remove(request.body().message());
      }
    }
  }

  /** Acknowledges values from peers, but does not store them. */
  static final class StoresFromClientsOnly extends SendsOnce {
    @Override
    protected void broadcast(Request<Broadcast> request) {
      if (isFromPeer(request)) {
        reply(request, new BroadcastOk());
      } else {
        super.broadcast(request);
      }
    }
  }

  /** Acknowledges a client's value at once, but stores it only when a peer has it, too. */
  static final class AcknowledgesBeforeStoring extends SendsOnce {
    @Override
    protected void broadcast(Request<Broadcast> request) {
      long value = request.body().message();
      reply(request, new BroadcastOk());
      if (isFromPeer(request)) {
        values.add(value);
      } else {
        for (String peer : node.peers()) {
          node.rpc(peer, request.body(), BroadcastOk.class, RPC_TIMEOUT)
              .thenAccept(_ -> values.add(value));
        }
      }
    }
  }

  /** Answers reads from a copy that it makes before it adds a value. */
  static final class StaleReads extends SendsOnce {
    private List<Long> copy = List.of();

    @Override
    protected void broadcast(Request<Broadcast> request) {
      copy = List.copyOf(values);
      super.broadcast(request);
    }

    @Override
    protected void read(Request<Read> request) {
      reply(request, new ReadOk(copy));
    }
  }

  /** Clears its values a little after {@code topology} arrives. */
  static final class StartsOverWithTopology extends SendsOnce {
    @Override
    protected void topology(Request<Topology> request) {
      super.topology(request);
      node.runLater(Duration.ofMillis(500), values::clear);
    }
  }

  /** Sends a value only to its first peer, which does not forward it. */
  static final class FirstPeerOnly extends SendsOnce {
    @Override
    protected List<String> targets() {
      return node.peers().stream().limit(1).toList();
    }
  }

  /** Sends a value to its neighbours in the topology, which do not forward it. */
  static final class NeighboursOnly extends SendsOnce {
    @Override
    protected List<String> targets() {
      return neighbours;
    }
  }

  /** Also sends a value to itself, and handles its own message as a client's. */
  static final class ForwardsToItself extends SendsOnce {
    @Override
    protected List<String> targets() {
      return node.nodeIds();
    }
  }

  /** Sends a value back to its sender, which does the same, for ever. */
  static final class EchoesToSender extends SendsOnce {
    @Override
    protected void broadcast(Request<Broadcast> request) {
      if (isFromPeer(request)) {
        send(request.src(), request.body());
      }
      super.broadcast(request);
    }
  }

  /** Also acknowledges a client's value with a message that replies to no request. */
  static final class AnswersUnasked extends SendsOnce {
    @Override
    protected void broadcast(Request<Broadcast> request) {
      if (!isFromPeer(request)) {
        node.send(request.src(), new BroadcastOk());
      }
      super.broadcast(request);
    }
  }

  /** Passes new values on with the next request of a client, which may never arrive. */
  static final class PassesOnLater extends SendsOnce {
    private final Set<Long> pending = new TreeSet<>();

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.on(ReadOk.class, batch -> values.addAll(batch.body().messages()));
    }

    @Override
    protected void broadcast(Request<Broadcast> request) {
      passOn();
      values.add(request.body().message());
      pending.add(request.body().message());
      reply(request, new BroadcastOk());
    }

    @Override
    protected void read(Request<Read> request) {
      super.read(request);
      passOn();
    }

    private void passOn() {
      if (!pending.isEmpty()) {
        node.peers().forEach(peer -> node.send(peer, new ReadOk(List.copyOf(pending))));
        pending.clear();
      }
    }
  }

  /** The base of programs that retry: it replies first, and sends only new values. */
  private abstract static class Retrying extends SendsOnce {
    @Override
    protected void broadcast(Request<Broadcast> request) {
      reply(request, new BroadcastOk());
      if (values.add(request.body().message()) && !isFromPeer(request)) {
        node.peers().forEach(peer -> send(peer, request.body()));
      }
    }
  }

  /** Sends each value again and again, and has no acknowledgement to stop it. */
  static final class RetriesForEver extends Retrying {
    @Override
    protected void send(String peer, Broadcast value) {
      node.send(peer, value);
      node.runLater(RETRY_INTERVAL, () -> send(peer, value));
    }
  }

  /** Gives up after its second attempt. */
  static final class RetriesOnce extends Retrying {
    @Override
    protected void send(String peer, Broadcast value) {
      node.rpc(peer, value, BroadcastOk.class, RETRY_INTERVAL)
          .exceptionallyCompose(_ -> node.rpc(peer, value, BroadcastOk.class, RETRY_INTERVAL))
          .exceptionally(_ -> null);
    }
  }

  /** Retries after an error reply, but not after a timeout, which is the most common error. */
  static final class GivesUpAtTimeout extends Retrying {
    @Override
    protected void send(String peer, Broadcast value) {
      node.rpc(peer, value, BroadcastOk.class, Duration.ofSeconds(1))
          .whenComplete((_, error) -> {
            if (error != null
                && error.getCause() instanceof RpcException rpc
                && rpc.code() != ErrorCode.TIMEOUT.code()) {
              send(peer, value);
            }
          });
    }
  }

  /** Stops sending a value to all peers when one peer has acknowledged it. */
  static final class OneAcknowledgementForAll extends Retrying {
    private final Set<Broadcast> acknowledged = new HashSet<>();

    @Override
    protected void send(String peer, Broadcast value) {
      if (!acknowledged.contains(value)) {
        node.rpc(peer, value, BroadcastOk.class, RPC_TIMEOUT)
            .thenAccept(_ -> acknowledged.add(value));
        node.runLater(RETRY_INTERVAL, () -> send(peer, value));
      }
    }
  }

  /** Replies to the client only when all peers have the value. By then, the client may be gone. */
  static final class WaitsForPeers extends SendsOnce {
    @Override
    protected void broadcast(Request<Broadcast> request) {
      if (isFromPeer(request) || node.peers().isEmpty()) {
        super.broadcast(request);
      } else {
        values.add(request.body().message());
        Set<String> unacked = new TreeSet<>(node.peers());
        node.peers().forEach(peer -> sendUntilAcked(peer, request, unacked));
      }
    }

    private void sendUntilAcked(String peer, Request<Broadcast> request, Set<String> unacked) {
      if (unacked.contains(peer)) {
        node.rpc(peer, request.body(), BroadcastOk.class, RPC_TIMEOUT)
            .thenAccept(_ -> {
              if (unacked.remove(peer) && unacked.isEmpty()) {
                reply(request, new BroadcastOk());
              }
            });
        node.runLater(RETRY_INTERVAL, () -> sendUntilAcked(peer, request, unacked));
      }
    }
  }

  /** Keeps a queue for each peer, and lets any acknowledgement remove the first value. */
  static final class TakesAnyAcknowledgement extends SendsOnce {
    private final Map<String, Queue<Long>> queues = new TreeMap<>(); // by peer

    @Override
    public void start(Node started, List<String> args) {
      super.start(started, args);
      node.every(Duration.ofMillis(300), () -> queues.forEach(this::sendFirst));
    }

    @Override
    protected void broadcast(Request<Broadcast> request) {
      reply(request, new BroadcastOk());
      if (values.add(request.body().message())) {
        node.peers().stream()
            .filter(peer -> !peer.equals(request.src()))
            .forEach(peer -> send(peer, request.body()));
      }
    }

    @Override
    protected void send(String peer, Broadcast value) {
      Queue<Long> queue = queues.computeIfAbsent(peer, _ -> new ArrayDeque<>());
      queue.add(value.message());
      if (queue.size() == 1) {
        sendFirst(peer, queue);
      }
    }

    private void sendFirst(String peer, Queue<Long> queue) {
      if (!queue.isEmpty()) {
        node.rpc(peer, new Broadcast(queue.peek()), BroadcastOk.class, Duration.ofSeconds(5))
            .thenAccept(_ -> {
              queue.poll(); // the reply may belong to an earlier attempt, for the previous value
              sendFirst(peer, queue);
            });
      }
    }
  }
}
