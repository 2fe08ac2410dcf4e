package glomers.workbench.trace;

import glomers.common.node.LogEntry;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Turns the debug entries of one node's runtime into what it decided. Not thread-safe. */
public final class LibraryDecisions {
  // The timeouts of the RPCs that have expired, in milliseconds, keyed by request id.
  private final Map<Long, Long> timeouts = new LinkedHashMap<>();

  /**
   * Returns the decision that an entry reports; empty for a timeout, which is an event of its own.
   */
  public Optional<String> read(LogEntry entry) {
    if (entry instanceof LogEntry.Expired rpc) {
      timeouts.put(rpc.request(), rpc.millis());
      return Optional.empty();
    } else if (entry instanceof LogEntry.Ignored reply) {
      Long millis = timeouts.get(reply.request());
      String reason =
          millis == null ? "no RPC is waiting for it" : "its RPC timed out after " + millis + " ms";
      return Optional.of("the reply is ignored because " + reason);
    }
    return Optional.of(entry.text());
  }
}
