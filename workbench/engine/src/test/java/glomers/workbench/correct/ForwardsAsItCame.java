package glomers.workbench.correct;

import glomers.workbench.lines.LineProgram;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Correct, as messages between nodes are reliable: a node changes the {@code dest} of a client's
 * message, and nothing else, and sends it to its peers. So all nodes answer the client.
 */
public final class ForwardsAsItCame implements LineProgram {
  private static final JsonMapper JSON = new JsonMapper();

  private final Set<JsonNode> values = new LinkedHashSet<>();
  private final boolean forwardsKnownValues;
  private List<String> peers = List.of();

  public ForwardsAsItCame() {
    this(false);
  }

  /** A node that also forwards the values that it already has is wrong: it causes a storm. */
  ForwardsAsItCame(boolean forwardsKnownValues) {
    this.forwardsKnownValues = forwardsKnownValues;
  }

  @Override
  public void receive(String line, Environment environment) {
    ObjectNode message = (ObjectNode) JSON.readTree(line);
    JsonNode body = message.get("body");
    String type = body.get("type").asString();
    Map<String, Object> reply =
        new TreeMap<>(Map.of("type", type + "_ok", "in_reply_to", body.get("msg_id")));
    if (type.equals("init")) {
      peers = body.get("node_ids").valueStream().map(JsonNode::asString).toList();
    } else if (type.equals("read")) {
      reply.put("messages", new ArrayList<>(values));
    }
    JsonNode self = message.get("dest");
    environment.write(
        JSON.writeValueAsString(Map.of("src", self, "dest", message.get("src"), "body", reply))
            + "\n");
    if (type.equals("broadcast") && (values.add(body.get("message")) || forwardsKnownValues)) {
      for (String peer : peers) {
        if (!peer.equals(self.asString())) {
          environment.write(message.put("dest", peer) + "\n");
        }
      }
    }
  }
}
