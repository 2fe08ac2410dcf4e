package broadcast;

import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;

/** Wrong: the handler for a retry does not check whether it already has the value. */
public class BroadcastNode implements NodeProgram {
  record Copy(long value) implements Body {}

  record Retry(long value) implements Body {}

  record Stored() implements Body {}

  private final List<Long> values = new ArrayList<>();
  private Node node;

  public String name() {
    return "broadcast";
  }

  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Read.class, request -> node.reply(request, new ReadOk(all())));
    node.on(
        Broadcast.class,
        request -> {
          accept(request.body().message());
          node.reply(request, new BroadcastOk());
        });
    node.on(
        Copy.class,
        request -> {
          accept(request.body().value());
          node.reply(request, new Stored());
        });
    node.on(
        Retry.class,
        request -> {
          append(request.body().value());
          node.reply(request, new Stored());
        });
  }

  private synchronized List<Long> all() {
    return List.copyOf(values);
  }

  private synchronized void append(long value) {
    values.add(value);
  }

  private synchronized void accept(long value) {
    if (!values.contains(value)) {
      values.add(value);
      node.peers().forEach(peer -> send(peer, new Copy(value), value));
    }
  }

  private void send(String peer, Body body, long value) {
    node.rpc(peer, body, Stored.class, Duration.ofSeconds(6))
        .whenComplete(
            (ok, e) -> {
              if (e != null) send(peer, new Retry(value), value);
            });
  }
}
