package glomers.workbench.run.watch;

import glomers.common.protocol.Body;
import glomers.workbench.message.BodyNumbers;
import glomers.workbench.message.Packet;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.text.DeepJson;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * Follows the values that clients broadcast, until messages have brought each to every node. A node
 * may have got a value in a form that the messages do not show; then the value stays open. Confined
 * to the event-loop thread.
 */
public final class Coverage implements Watcher {
  private static final JsonFactory JSON = DeepJson.factory().build();

  private final Set<String> nodes;
  // By value, the nodes that no message has brought it to. An entry stays when there are none, so
  // that a value that is broadcast again is not followed again.
  private final Map<Long, Set<String>> lacking = new LinkedHashMap<>();
  private int open; // values that some node lacks

  public Coverage(Collection<String> nodes) {
    this.nodes = new LinkedHashSet<>(nodes);
  }

  @Override
  public void delivering(Packet packet, long now) {
    if (NodeNames.isClient(packet.src())) {
      if (packet.body() instanceof Body.Broadcast broadcast) {
        long value = broadcast.message();
        if (lacking.putIfAbsent(value, new LinkedHashSet<>(nodes)) == null) {
          open++;
        }
        brought(value, packet.dest());
      }
    } else if (open > 0) {
      read(packet);
    }
  }

  /** Whether messages have brought every value to every node, except these values. */
  public boolean isComplete(Set<Long> except) {
    return open == 0
        || lacking.entrySet().stream()
            .allMatch(entry -> entry.getValue().isEmpty() || except.contains(entry.getKey()));
  }

  private void read(Packet packet) {
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), packet.json())) {
      BodyNumbers numbers =
          new BodyNumbers(parser, nodes, (path, value) -> brought(value, packet.dest()));
      parser.nextToken(); // the beginning of the body
      while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
        numbers.read(parser.currentName(), parser.nextToken());
      }
    }
  }

  private void brought(long value, String node) {
    Set<String> without = lacking.getOrDefault(value, Set.of());
    if (without.contains(node)) {
      without.remove(node);
      if (without.isEmpty()) {
        lacking.put(value, Set.of());
        open--;
      }
    }
  }
}
