package broadcast;

import glomers.common.io.StdioNode;
import glomers.common.node.*;
import glomers.common.protocol.Body;
import glomers.common.protocol.Body.*;
import java.time.Duration;
import java.util.*;

/** Wrong: does not relay what came from its parent. */
public final class BroadcastNode implements NodeProgram {
  private final Set<Long> values = new LinkedHashSet<>();
  private Map<String, List<String>> topology = Map.of();
  private Node node;

  public static void main(String[] a) {
    StdioNode.main(BroadcastNode::new, a);
  }

  public String name() {
    return "broadcast";
  }

  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Broadcast.class, this::broadcast);
    node.on(Read.class, this::read);
    node.on(Topology.class, this::topology);
    setup();
  }

  private synchronized void topology(Request<Topology> request) {
    topology = request.body().topology();
    node.reply(request, new TopologyOk());
  }

  private synchronized void read(Request<Read> request) {
    node.reply(request, new ReadOk(List.copyOf(values)));
  }

  private List<String> neighbours() {
    List<String> ids = node.nodeIds();
    int me = ids.indexOf(node.id());
    List<String> out = new ArrayList<>();
    if (me > 0) out.add(ids.get((me - 1) / 4));
    for (int c = 4 * me + 1; c <= 4 * me + 4 && c < ids.size(); c++) out.add(ids.get(c));
    return out;
  }

  private final Set<String> acked = new HashSet<>();

  private void setup() {}

  private synchronized void broadcast(Request<Broadcast> request) {
    long value = request.body().message();
    if (values.add(value) && (node.id().equals("n0") || !request.src().equals(neighbours().get(0)))) // the mistake
      for (String peer : neighbours()) if (!peer.equals(request.src())) push(peer, value, 0);
    node.reply(request, new BroadcastOk());
  }

  private synchronized void push(String peer, long value, int tries) {
    if (acked.contains(peer + " " + value)) return;
    node.rpc(peer, new Broadcast(value), BroadcastOk.class, Duration.ofMillis(10000))
        .thenRun(() -> ack(peer, value));
    if (true) node.runLater(Duration.ofMillis(500), () -> push(peer, value, tries + 1));
  }

  private synchronized void ack(String peer, long value) {
    acked.add(peer + " " + value);
  }
}
