package glomers.workbench.gallery;

import glomers.common.node.Node;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps its values in a log, and sends each peer the part that the peer has not acknowledged. Its
 * mistake loses a value, which a later value would repair.
 */
public final class CursorNode extends SendsOnce {

  record Append(List<Long> values) implements Body {}

  record AppendOk() implements Body {}

  record Pull(int from) implements Body {}

  record PullOk(List<Long> values) implements Body {}

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final String mistake;
  private final List<Long> log = new ArrayList<>();
  private final Map<String, Integer> cursors = new HashMap<>();

  public CursorNode(String mistake) {
    this.mistake = mistake;
  }

  @Override
  public void start(Node started, List<String> args) {
    super.start(started, args);
    values = log;
    node.disk().records().forEach(record -> log.add(Long.valueOf(record)));
    boolean pulls = mistake.equals("sorts its log at a restart"); // peers pull from a position
    if (pulls) {
      Collections.sort(log);
    }

    node.on(Pull.class, request -> node.reply(request, new PullOk(from(request.body().from()))));

    node.on(
        Append.class,
        request -> {
          store(request.body().values());
          node.reply(request, new AppendOk());
        });
    node.every(Duration.ofMillis(300), pulls ? this::pull : this::push);
  }

  @Override
  protected void broadcast(Request<Body.Broadcast> request) {
    store(List.of(request.body().message()));
    reply(request, new Body.BroadcastOk());
  }

  private List<Long> from(int position) {
    return log.stream().skip(position).toList();
  }

  private void store(List<Long> batch) {
    for (long value : batch) {
      if (!log.contains(value)) {
        log.add(value);
        node.disk().append(Long.toString(value));
        node.disk().sync();
      }
    }
  }

  private void push() {
    int end = log.size();
    for (String peer : node.peers()) {
      String key = mistake.equals("has one cursor for all peers") ? "all" : peer;
      int cursor = cursors.getOrDefault(key, 0);
      if (cursor < end) {
        node.rpc(peer, new Append(from(key.equals(peer) ? cursor : 0)), AppendOk.class, TIMEOUT)
            .thenRun(() -> cursors.merge(key, end, Math::max));
      } else if (mistake.equals("stops at the first peer that lacks nothing")) {
        return;
      }
    }
  }

  private void pull() {
    for (String peer : node.peers()) {
      int cursor = cursors.getOrDefault(peer, 0);
      node.rpc(peer, new Pull(cursor), PullOk.class, TIMEOUT)
          .thenAccept(reply -> {
            store(reply.values());
            cursors.merge(peer, cursor + reply.values().size(), Math::max);
          });
    }
  }
}
