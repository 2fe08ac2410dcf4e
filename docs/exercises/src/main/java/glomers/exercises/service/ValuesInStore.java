package glomers.exercises.service;

import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.node.RpcException;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import glomers.common.protocol.ErrorCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * An exercise with a service: a node keeps nothing itself, and all values in one key of a store.
 *
 * <p>This survives crashes, partitions and blackouts, but only because the store never crashes and
 * no partition cuts a node off from it. Fly's challenge 3c rules the design out: there, a node may
 * return only its local values.
 */
public final class ValuesInStore implements NodeProgram {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);

  private String store = "lin-kv";
  private Node node;

  // The messages of a key-value store.
  public record Read(String key) implements Body {}

  public record ReadOk(List<Long> value) implements Body {}

  public record Cas(String key, List<Long> from, List<Long> to, boolean createIfNotExists)
      implements Body {}

  public record CasOk() implements Body {}

  static void main(String[] args) {
    StdioNode.main(ValuesInStore::new, args);
  }

  @Override
  public String name() {
    return "values-in-store";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    store = args.isEmpty() ? store : args.getFirst();
    node.on(Broadcast.class, this::broadcast);
    node.on(Body.Read.class, request -> read(all -> node.reply(request, new Body.ReadOk(all))));
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
  }

  private void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    read(all -> {
      if (all.contains(value)) {
        node.reply(request, new BroadcastOk());
      } else {
        add(value, all, () -> broadcast(request));
      }
    });
  }

  /** Adds a value, unless another node is faster, and then looks again. */
  private void add(long value, List<Long> all, Runnable then) {
    List<Long> more = new ArrayList<>(all);
    more.add(value);
    node.rpc(store, new Cas("values", all, more, true), CasOk.class, TIMEOUT)
        .exceptionally(_ -> null)
        .thenRun(then);
  }

  private void read(Consumer<List<Long>> then) {
    node.rpc(store, new Read("values"), ReadOk.class, TIMEOUT)
        .handle((reply, failure) -> {
          if (failure == null) {
            then.accept(reply.value());
          } else if (failure.getCause() instanceof RpcException error
              && error.code() == ErrorCode.KEY_DOES_NOT_EXIST.code()) {
            then.accept(List.of());
          }
          return null;
        });
  }
}
