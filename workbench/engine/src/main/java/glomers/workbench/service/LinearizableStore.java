package glomers.workbench.service;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code lin-kv} service, in which every request sees all earlier writes. Confined to the
 * event-loop thread.
 */
final class LinearizableStore implements Service {
  private final Map<JsonNode, JsonNode> values = new LinkedHashMap<>();

  @Override
  public Optional<ObjectNode> handle(String client, JsonNode request) {
    JsonNode key = KeyValueResult.key(request);
    Optional<KeyValueResult> result =
        KeyValueResult.of(request, Optional.ofNullable(values.get(key)));
    result.flatMap(KeyValueResult::written).ifPresent(value -> values.put(key, value));
    return result.map(KeyValueResult::reply);
  }
}
