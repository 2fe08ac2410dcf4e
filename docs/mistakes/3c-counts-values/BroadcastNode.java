import glomers.common.io.StdioNode;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.node.Request;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.Broadcast;
import glomers.common.protocol.Body.BroadcastOk;
import glomers.common.protocol.Body.Read;
import glomers.common.protocol.Body.ReadOk;
import glomers.common.protocol.Body.Topology;
import glomers.common.protocol.Body.TopologyOk;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Wrong: its anti-entropy compares only how many values two nodes have. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = new TreeSet<>(); // guarded by this
  private Node node;

  record Count(int size) implements Body {}

  record Values(List<Long> values) implements Body {}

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
    node.on(Topology.class, this::topology);
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Count.class, this::compare);
    node.on(Values.class, this::merge);
  }

  private void topology(Request<Topology> request) {
    if (!node.peers().isEmpty()) {
      node.every(Duration.ofMillis(500), this::askSomePeer);
    }
    node.reply(request, new TopologyOk());
  }

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    values.add(value);
    node.reply(request, new BroadcastOk());
    node.peers().forEach(peer -> node.send(peer, new Values(List.of(value))));
  }

  private synchronized void askSomePeer() {
    List<String> peers = node.peers();
    node.send(peers.get(node.random().nextInt(peers.size())), new Count(values.size()));
  }

  private synchronized void compare(Request<Count> request) {
    if (request.body().size() != values.size()) {
      node.send(request.src(), new Values(List.copyOf(values)));
    }
  }

  private synchronized void merge(Request<Values> request) {
    values.addAll(request.body().values());
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }
}
