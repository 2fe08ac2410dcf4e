package glomers.workbench.learn;

import glomers.common.node.Environment.Timer;
import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import glomers.workbench.run.SampleProgram;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** A solution of the challenge {@code crash} that syncs many values at once. */
final class BatchingNode implements SampleProgram {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  /** What it does with a value that waits for the sync. */
  enum Mistake {
    NONE,
    SHOWS_IT,
    PASSES_IT_ON,
    ACKNOWLEDGES_A_REPEAT
  }

  private final Mistake mistake;
  private final Duration delay;
  private final Set<Long> appended = new LinkedHashSet<>();
  private final Set<Long> safe = new LinkedHashSet<>();
  private final List<Request<Broadcast>> batch = new ArrayList<>();
  private Node node;

  /**
   * @param delay from the first value of a batch to its sync
   */
  BatchingNode(Mistake mistake, Duration delay) {
    this.mistake = mistake;
    this.delay = delay;
  }

  @Override
  public void start(Node started, List<String> args) {
    node = started;
    node.disk().records().forEach(record -> safe.add(Long.valueOf(record)));
    appended.addAll(safe);
    Set<Long> shown = mistake == Mistake.SHOWS_IT ? appended : safe;
    node.on(Read.class, request -> node.reply(request, new ReadOk(List.copyOf(shown))));
    node.on(Topology.class, this::topology);
    node.on(Broadcast.class, this::broadcast);
  }

  private void topology(Request<Topology> request) {
    node.reply(request, new TopologyOk());
    safe.forEach(value -> node.peers().forEach(peer -> sendUntilAcked(peer, value)));
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (appended.add(value)) {
      node.disk().append(Long.toString(value));
      if (mistake == Mistake.PASSES_IT_ON) {
        passOn(request);
      }
    } else if (mistake == Mistake.ACKNOWLEDGES_A_REPEAT) {
      node.reply(request, new BroadcastOk());
      return;
    }
    if (batch.isEmpty()) {
      node.runLater(delay, this::sync);
    }
    batch.add(request);
  }

  private void sync() {
    node.disk().sync();
    for (Request<Broadcast> request : batch) {
      if (safe.add(request.body().message()) && mistake != Mistake.PASSES_IT_ON) {
        passOn(request);
      }
      node.reply(request, new BroadcastOk());
    }
    batch.clear();
  }

  private void passOn(Request<Broadcast> request) {
    node.peers().stream()
        .filter(peer -> !peer.equals(request.src()))
        .forEach(peer -> sendUntilAcked(peer, request.body().message()));
  }

  private void sendUntilAcked(String peer, long value) {
    Timer retry = node.runLater(RETRY_INTERVAL, () -> sendUntilAcked(peer, value));
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, RETRY_INTERVAL)
        .thenAccept(ok -> retry.cancel());
  }
}
