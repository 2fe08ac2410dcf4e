package glomers.workbench.learn;

import glomers.workbench.lines.LineProgram;
import java.util.LinkedHashMap;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A node that replies with written bodies: by the type of the request; to others, not at all. */
record ScriptedNode(Map<String, Map<String, Object>> replies) implements LineProgram {
  private static final JsonMapper JSON = new JsonMapper();

  /** Answers the first requests; {@code more} has the replies to operations. */
  static ScriptedNode with(Map<String, Map<String, Object>> more) {
    Map<String, Map<String, Object>> replies = new LinkedHashMap<>(more);
    replies.put("init", Map.of("type", "init_ok"));
    replies.put("topology", Map.of("type", "topology_ok"));
    return new ScriptedNode(replies);
  }

  @Override
  public void receive(String line, Environment environment) {
    JsonNode message = JSON.readTree(line);
    JsonNode request = message.get("body");
    Map<String, Object> reply = replies.get(request.get("type").asString());
    if (reply != null) {
      Map<String, Object> body = new LinkedHashMap<>(reply);
      body.put("in_reply_to", request.get("msg_id"));
      environment.write(
          JSON.writeValueAsString(
                  Map.of("src", message.get("dest"), "dest", message.get("src"), "body", body))
              + "\n");
    }
  }
}
