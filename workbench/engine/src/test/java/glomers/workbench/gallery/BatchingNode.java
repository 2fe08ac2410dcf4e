package glomers.workbench.gallery;

import glomers.common.node.Environment.Timer;
import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Topology;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * A solution of the challenge {@code crash} that syncs many values at once. The number in the name
 * of its mistake is the time from the first value of a batch to its sync, in milliseconds.
 */
public final class BatchingNode extends SendsOnce {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private final String mistake;
  private final Duration delay;
  private final Set<Long> appended = new LinkedHashSet<>();
  private final Set<Long> safe = new LinkedHashSet<>();
  private final List<Request<Broadcast>> batch = new ArrayList<>();

  public BatchingNode(String mistake) {
    this.mistake = mistake;
    delay = Duration.ofMillis(Long.parseLong(mistake.replaceAll("\\D", "")));
  }

  @Override
  public void start(Node started, List<String> args) {
    super.start(started, args);
    node.disk().records().forEach(record -> safe.add(Long.valueOf(record)));
    appended.addAll(safe);
    values = mistake.startsWith("shows a value") ? appended : safe;
  }

  @Override
  protected void topology(Request<Topology> request) {
    super.topology(request);
    safe.forEach(value -> node.peers().forEach(peer -> sendUntilAcked(peer, value)));
  }

  @Override
  protected void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (appended.add(value)) {
      node.disk().append(Long.toString(value));
      if (mistake.startsWith("passes a value on")) {
        passOn(request);
      }
    } else if (mistake.startsWith("acknowledges a repeat")) {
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
      if (safe.add(request.body().message()) && !mistake.startsWith("passes a value on")) {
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
