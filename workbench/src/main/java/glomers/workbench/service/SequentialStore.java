package glomers.workbench.service;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * {@code seq-kv}: all clients see the changes in one order, but some later than others. A request
 * meets a random earlier state, though none before the last that its client has seen. Only a
 * request that would change that state is carried out on the newest one.
 *
 * <p>As in Maelstrom, the last 32 states form a ring. A client that is further behind meets any of
 * them, so it can see an older state after a newer one. Confined to the event-loop thread.
 */
final class SequentialStore implements Service {
  /** How many changes a reply may lack. */
  static final int MOST_UNSEEN = 31;

  private final RandomGenerator random;
  private final Map<JsonNode, JsonNode> values = new LinkedHashMap<>();
  private final Deque<Change> changes = new ArrayDeque<>(); // the last ones, the oldest first
  private final Map<String, Long> seen = new LinkedHashMap<>(); // by client: so many changes
  private long count; // of all changes

  /** A change of a key, with the value that it had before. */
  private record Change(JsonNode key, Optional<JsonNode> before) {}

  SequentialStore(RandomGenerator random) {
    this.random = random;
  }

  @Override
  public Optional<ObjectNode> handle(String client, JsonNode request) {
    JsonNode key = KeyValueResult.key(request);
    long oldest = seen.getOrDefault(client, 0L);
    long state = oldest + random.nextLong(count - oldest + 1);
    Optional<JsonNode> then = valueAfter(count - (count - state) % (MOST_UNSEEN + 1), key);
    Optional<KeyValueResult> result = KeyValueResult.of(request, then);
    if (result.isEmpty()) {
      return Optional.empty();
    }
    Optional<JsonNode> written = result.get().written();
    if (written.isPresent() && !written.equals(then)) {
      result = KeyValueResult.of(request, Optional.ofNullable(values.get(key)));
      change(key, result.flatMap(KeyValueResult::written));
      state = count;
    }
    seen.put(client, state);
    return result.map(KeyValueResult::reply);
  }

  private Optional<JsonNode> valueAfter(long state, JsonNode key) {
    return changes.stream()
        .skip(state - (count - changes.size()))
        .filter(later -> later.key.equals(key))
        .findFirst()
        .map(Change::before)
        .orElseGet(() -> Optional.ofNullable(values.get(key)));
  }

  /** A request to the newest state counts as a change, even if it fails there. */
  private void change(JsonNode key, Optional<JsonNode> written) {
    changes.add(new Change(key, Optional.ofNullable(values.get(key))));
    written.ifPresent(value -> values.put(key, value));
    count++;
    if (changes.size() > MOST_UNSEEN) {
      changes.remove();
    }
  }
}
