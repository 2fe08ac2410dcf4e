package glomers.workbench.learn;

import glomers.common.node.Node;
import glomers.common.protocol.Body;
import glomers.workbench.run.SampleProgram;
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
final class CursorNode implements SampleProgram {
  enum Mistake {
    NONE,
    /** Stops at the first peer that lacks nothing. */
    RETURNS_IN_THE_LOOP,
    /** Sends its whole log, but takes one peer's reply for that of all peers. */
    HAS_ONE_CURSOR,
    /** Lets its peers pull from a position, but sorts its log at a restart. */
    REORDERS_AT_A_RESTART
  }

  record Append(List<Long> values) implements Body {}

  record AppendOk() implements Body {}

  record Pull(int from) implements Body {}

  record PullOk(List<Long> values) implements Body {}

  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  private final Mistake mistake;
  private final List<Long> log = new ArrayList<>();
  private final Map<String, Integer> cursors = new HashMap<>();
  private Node node;

  CursorNode(Mistake mistake) {
    this.mistake = mistake;
  }

  @Override
  public void start(Node started, List<String> args) {
    node = started;
    node.disk().records().forEach(record -> log.add(Long.valueOf(record)));
    boolean pulls = mistake == Mistake.REORDERS_AT_A_RESTART;
    if (pulls) {
      Collections.sort(log);
    }
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
    node.on(Body.Read.class, request -> node.reply(request, new Body.ReadOk(from(0))));
    node.on(Pull.class, request -> node.reply(request, new PullOk(from(request.body().from()))));
    node.on(
        Body.Broadcast.class,
        request -> {
          store(List.of(request.body().message()));
          node.reply(request, new Body.BroadcastOk());
        });
    node.on(
        Append.class,
        request -> {
          store(request.body().values());
          node.reply(request, new AppendOk());
        });
    node.every(Duration.ofMillis(300), pulls ? this::pull : this::push);
  }

  private List<Long> from(int position) {
    return log.stream().skip(position).toList();
  }

  private void store(List<Long> values) {
    for (long value : values) {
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
      String key = mistake == Mistake.HAS_ONE_CURSOR ? "all" : peer;
      int cursor = cursors.getOrDefault(key, 0);
      if (cursor < end) {
        node.rpc(peer, new Append(from(key.equals(peer) ? cursor : 0)), AppendOk.class, TIMEOUT)
            .thenRun(() -> cursors.merge(key, end, Math::max));
      } else if (mistake == Mistake.RETURNS_IN_THE_LOOP) {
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
