package glomers.workbench.service;

import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code lin-tso} service, which issues consecutive timestamps starting at 0. Confined to the
 * event-loop thread.
 */
final class TimestampOracle implements Service {
  private long next;

  @Override
  public Optional<ObjectNode> handle(String client, JsonNode request) {
    return request.path("type").asString("").equals("ts")
        ? Optional.of(JsonNodeFactory.instance.objectNode().put("type", "ts_ok").put("ts", next++))
        : Optional.empty();
  }
}
