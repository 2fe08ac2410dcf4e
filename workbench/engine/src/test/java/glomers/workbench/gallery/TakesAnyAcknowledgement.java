package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;

/** Wrong: it keeps a queue for each peer, and any acknowledgement removes the first value. */
final class TakesAnyAcknowledgement implements SampleProgram {
  private static final Duration INTERVAL = Duration.ofMillis(300);

  private final Set<Long> values = new ConcurrentSkipListSet<>();
  private final Map<String, Queue<Long>> queues = new ConcurrentHashMap<>(); // by peer

  @Override
  public void start(Node node, List<String> args) {
    node.on(
        Body.Broadcast.class,
        request -> {
          node.reply(request, new Body.BroadcastOk());
          if (values.add(request.body().message())) {
            node.peers().stream()
                .filter(peer -> !peer.equals(request.src()))
                .forEach(peer -> enqueue(node, peer, request.body().message()));
          }
        });
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(List.copyOf(values))));
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
    node.runLater(INTERVAL, () -> sendAgain(node));
  }

  private void sendAgain(Node node) {
    queues.forEach((peer, queue) -> sendFirst(node, peer, queue));
    node.runLater(INTERVAL, () -> sendAgain(node));
  }

  private void enqueue(Node node, String peer, long value) {
    Queue<Long> queue = queues.computeIfAbsent(peer, any -> new ConcurrentLinkedQueue<>());
    queue.add(value);
    if (queue.size() == 1) {
      sendFirst(node, peer, queue);
    }
  }

  private static void sendFirst(Node node, String peer, Queue<Long> queue) {
    if (!queue.isEmpty()) {
      Body.Broadcast first = new Body.Broadcast(queue.peek());
      node.rpc(peer, first, Body.BroadcastOk.class, Duration.ofSeconds(5))
          .thenAccept(ok -> {
            queue.poll(); // WRONG: it may be an earlier attempt, for the value before
            sendFirst(node, peer, queue);
          });
    }
  }
}
