package glomers.workbench.service;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The {@code lww-kv} service, which sends each request to one of two replicas at random. As in
 * Maelstrom, the replicas never exchange their writes, and {@code cas} never creates a key.
 * Confined to the event-loop thread.
 */
final class LastWriteWinsStore implements Service {
  private final RandomGenerator random;
  private final List<Map<JsonNode, JsonNode>> replicas =
      List.of(new LinkedHashMap<>(), new LinkedHashMap<>());

  LastWriteWinsStore(RandomGenerator random) {
    this.random = random;
  }

  @Override
  public Optional<ObjectNode> handle(String client, JsonNode request) {
    Map<JsonNode, JsonNode> replica = replicas.get(random.nextInt(replicas.size()));
    JsonNode key = KeyValueResult.key(request);
    Optional<JsonNode> current = Optional.ofNullable(replica.get(key));
    if (current.isEmpty() && request.path("type").asString("").equals("cas")) {
      return Optional.of(KeyValueResult.missing().reply());
    }
    Optional<KeyValueResult> result = KeyValueResult.of(request, current, Edn::bare);
    result.flatMap(KeyValueResult::written).ifPresent(value -> replica.put(key, value));
    return result.map(KeyValueResult::reply);
  }
}
