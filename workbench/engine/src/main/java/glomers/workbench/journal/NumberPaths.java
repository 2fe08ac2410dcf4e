package glomers.workbench.journal;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The JSON paths at which a run's messages contain integers, grouped by message type. Not
 * thread-safe.
 */
final class NumberPaths {
  /**
   * The limit on tracked paths. Untracked paths are assumed to hold no broadcast values. Paths that
   * the broadcast protocol defines are always tracked.
   */
  private static final int MAX_PATHS = 1000;

  private final Map<String, Map<String, NumberPath>> byType = new LinkedHashMap<>();
  private final NumberPath overflow = new NumberPath("", "");
  private int count;

  NumberPaths() {
    overflow.reject();
  }

  NumberPath of(String type, String path) {
    NumberPath known = byType.getOrDefault(type, Map.of()).get(path);
    if (known != null) {
      return known;
    }
    if (count >= MAX_PATHS && !NumberPath.isProtocolPath(type, path)) {
      return overflow;
    }
    count++;
    NumberPath added = new NumberPath(type, path);
    byType.computeIfAbsent(type, t -> new LinkedHashMap<>()).put(path, added);
    return added;
  }

  /** Returns one map of paths for each message type. */
  Collection<Map<String, NumberPath>> all() {
    return byType.values();
  }
}
