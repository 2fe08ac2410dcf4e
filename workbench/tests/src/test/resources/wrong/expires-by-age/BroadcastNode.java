package broadcast;

import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;

public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = new LinkedHashSet<>();
  private Node node;

  @Override
  public synchronized void start(Node node, List<String> args) {
    this.node = node;
    node.on(Topology.class, request -> node.reply(request, new TopologyOk()));
    node.on(Read.class, this::read);
    node.on(Broadcast.class, this::broadcast);
    begin();
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }

  @Override
  public String name() {
    return "broadcast";
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (values.add(value)) {
      if (!node.peers().contains(request.src())) {
        node.peers().forEach(peer -> jobs.add(new Job(peer, value, node.nanoTime())));
      }
    }
    node.reply(request, new BroadcastOk());
  }

  record Job(String peer, long value, long since) {}
  private final List<Job> jobs = new ArrayList<>();

  private void begin() {
    node.runLater(Duration.ofMillis(400), this::tick);
  }

  private synchronized void tick() {
    jobs.removeIf(job -> node.nanoTime() - job.since() > 3_000_000_000L); // the mistake
    for (Job job : jobs) {
      node.rpc(job.peer(), new Broadcast(job.value()), BroadcastOk.class, Duration.ofSeconds(5))
          .thenAccept(ok -> done(job));
    }
    node.runLater(Duration.ofMillis(400), this::tick);
  }

  private synchronized void done(Job job) {
    jobs.remove(job);
  }
}
