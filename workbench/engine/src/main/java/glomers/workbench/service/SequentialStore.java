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
 * The {@code seq-kv} service. All clients see the changes in the same order, but reads may be
 * stale. Each request is tried on a random version of the store, no older than the last one that
 * its client saw. A request that would modify that version runs on the latest version instead.
 *
 * <p>As in Maelstrom, only the last 32 versions are kept. A client that has fallen further behind
 * may get any of the 32, even one older than it saw before. Confined to the event-loop thread.
 */
final class SequentialStore implements Service {
  /** The maximum number of changes by which a reply may lag behind the latest state. */
  static final int MAX_LAG = 31;

  private final RandomGenerator random;
  private final Map<JsonNode, JsonNode> values = new LinkedHashMap<>();
  private final Deque<Change> changes = new ArrayDeque<>(); // recent changes, oldest first
  // The number of changes that each client has seen.
  private final Map<String, Long> seen = new LinkedHashMap<>();
  private long changeCount;

  /** A change to a key, with the key's previous value. */
  private record Change(JsonNode key, Optional<JsonNode> before) {}

  SequentialStore(RandomGenerator random) {
    this.random = random;
  }

  @Override
  public Optional<ObjectNode> handle(String client, JsonNode request) {
    JsonNode key = KeyValueResult.key(request);
    long oldest = seen.getOrDefault(client, 0L);
    long state = oldest + random.nextLong(changeCount - oldest + 1);
    Optional<JsonNode> observed =
        valueAfter(changeCount - (changeCount - state) % (MAX_LAG + 1), key);
    Optional<KeyValueResult> result = KeyValueResult.of(request, observed);
    if (result.isEmpty()) {
      return Optional.empty();
    }
    Optional<JsonNode> written = result.get().written();
    if (written.isPresent() && !written.equals(observed)) {
      result = KeyValueResult.of(request, Optional.ofNullable(values.get(key)));
      change(key, result.flatMap(KeyValueResult::written));
      state = changeCount;
    }
    seen.put(client, state);
    return result.map(KeyValueResult::reply);
  }

  private Optional<JsonNode> valueAfter(long state, JsonNode key) {
    return changes.stream()
        .skip(state - (changeCount - changes.size()))
        .filter(later -> later.key.equals(key))
        .findFirst()
        .map(Change::before)
        .orElseGet(() -> Optional.ofNullable(values.get(key)));
  }

  /**
   * Advances the store to a new version, remembering the key's previous value for stale reads.
   *
   * @param written the key's new value; empty to keep the old value, as after a failed {@code cas}
   */
  private void change(JsonNode key, Optional<JsonNode> written) {
    changes.add(new Change(key, Optional.ofNullable(values.get(key))));
    written.ifPresent(value -> values.put(key, value));
    changeCount++;
    if (changes.size() > MAX_LAG) {
      changes.remove();
    }
  }
}
