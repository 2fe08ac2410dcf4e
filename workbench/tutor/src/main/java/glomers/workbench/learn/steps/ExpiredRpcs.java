package glomers.workbench.learn.steps;

import glomers.common.node.LogEntry;
import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.SourceLines;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Simulation;
import glomers.workbench.scenario.Scenario;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Searches the nodes' logs for a reply that was ignored because its RPC had already timed out.
 * Confined to the event-loop thread.
 */
final class ExpiredRpcs implements NodeLog {
  // The timeouts of expired RPCs in milliseconds, keyed by node and request id.
  private final Map<String, Long> expired = new TreeMap<>();
  // The timeout of the first RPC whose reply arrived too late; null if there was none.
  private Long timeoutMillis;

  /**
   * Simulates the scenario again to see whether an RPC timeout could explain the program's endless
   * retries. Returns empty if no reply arrived too late.
   */
  static Optional<Got> explain(
      SystemUnderTest program, Supplier<NodeProgram> nodes, Scenario scenario) {
    ExpiredRpcs log = new ExpiredRpcs();
    Simulation.run(
        scenario, nodes, program.args(), call -> {}, Journal.NONE, log, EventLoop.virtual());
    if (log.timeoutMillis == null) {
      return Optional.empty();
    }
    String sentence =
        "The RPC's timeout is too short: the sender waits %s ms, and ignores any reply that arrives later."
            .formatted(log.timeoutMillis);
    return Optional.of(
        new Got(sentence, SourceLines.of(program).onlyLineWith(".rpc(").stream().toList()));
  }

  @Override
  public void add(String node, long now, String text) {
    LogEntry entry = LogEntry.parse(text).orElse(null);
    if (entry instanceof LogEntry.Expired rpc) {
      expired.put(node + " " + rpc.request(), rpc.millis());
    } else if (timeoutMillis == null && entry instanceof LogEntry.Ignored reply) {
      timeoutMillis = expired.get(node + " " + reply.request());
    }
  }

  @Override
  public boolean wantsDebug() {
    return true;
  }
}
