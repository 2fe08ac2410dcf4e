package glomers.workbench.run;

import glomers.common.protocol.Body;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.workload.Client;
import java.util.Collection;

/**
 * Sends nodes their initial {@code init} and {@code topology} requests. Confined to the event-loop
 * thread.
 */
record Initializer(
    Scenario scenario, Timeouts timeouts, Client.Factory clients, Watchers watchers) {
  /** Sends {@code init} to the nodes, and runs {@code whenDone} once all have replied. */
  Initialization init(Collection<String> nodes, Runnable whenDone) {
    return new Initialization("init", nodes, timeouts.initNanos(), watchers, whenDone)
        .send(clients, node -> new Body.Init(node, scenario.nodeIds()));
  }

  /** Sends {@code topology} to the nodes, and runs {@code whenDone} once all have replied. */
  Initialization topology(Collection<String> nodes, Runnable whenDone) {
    Body topology = new Body.Topology(scenario.topology().neighbours(scenario.nodeIds()));
    return new Initialization("topology", nodes, timeouts.answerNanos(), watchers, whenDone)
        .send(clients, node -> topology);
  }
}
