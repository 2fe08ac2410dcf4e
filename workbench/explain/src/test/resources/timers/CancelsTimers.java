import glomers.common.node.Environment;
import glomers.common.node.Node;
import glomers.common.node.NodeProgram;
import glomers.common.protocol.Body;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Sets a timer for each value, whose task cancels it. The manual quotes this program. */
public final class CancelsTimers implements NodeProgram {
  private static final Duration INTERVAL = Duration.ofMillis(1);

  private final Map<Long, Environment.Timer> timers = new ConcurrentHashMap<>();
  private Node node;

  @Override
  public String name() {
    return "cancels-timers";
  }

  @Override
  public void start(Node node, List<String> args) {
    this.node = node;
    node.on(Body.Topology.class, request -> node.reply(request, new Body.TopologyOk()));
    node.on(
        Body.Read.class,
        request -> node.reply(request, new Body.ReadOk(List.copyOf(timers.keySet()))));
    node.on(
        Body.Broadcast.class,
        request -> {
          startRetrying(request.body().message());
          node.reply(request, new Body.BroadcastOk());
        });
  }

  private void retry(long value) {
    stopRetrying(value);
  }

  private synchronized void startRetrying(long value) {
    timers.put(value, node.every(INTERVAL, () -> retry(value)));
  }

  private synchronized void stopRetrying(long value) {
    timers.get(value).cancel();
  }
}
