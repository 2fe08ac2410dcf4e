package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.*;
import java.util.concurrent.locks.*;
import java.util.function.*;
import java.util.stream.*;

/** Wrong: its compare-and-set loop never reads the reference again. */
public final class BroadcastNode implements NodeProgram {
  private Node node;

  static void main(String[] args) {
    StdioNode.main(BroadcastNode::new, args);
  }

  @Override
  public String name() {
    return "broadcast";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
  }

  private final AtomicReference<List<Long>> values = new AtomicReference<>(List.of());

  private void broadcast(Request<Broadcast> request) {
    List<Long> old = values.get();
    List<Long> next;
    do {
      next = new ArrayList<>(old);
      next.add(request.body().message());
    } while (!values.compareAndSet(old, next));
    node.reply(request, new BroadcastOk());
  }

  private void read(Request<Read> request) {
    node.reply(request, new ReadOk(values.get()));
  }
}
