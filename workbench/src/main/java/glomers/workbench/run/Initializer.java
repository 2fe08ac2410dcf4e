package glomers.workbench.run;

import glomers.common.protocol.Body;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.workload.Client;
import java.util.Collection;

/** Sends nodes the requests that come before all others. Confined to the event-loop thread. */
record Initializer(
    Scenario scenario, Timeouts timeouts, Client.Factory clients, Watchers watchers) {
  /** Sends {@code init}. */
  Initialization init(Collection<String> nodes, Runnable whenDone) {
    return new Initialization("init", nodes, timeouts.initNanos(), watchers, whenDone)
        .send(clients, node -> new Body.Init(node, scenario.nodeIds()));
  }

  /** Sends {@code topology}. */
  Initialization topology(Collection<String> nodes, Runnable whenDone) {
    Body topology = new Body.Topology(scenario.topology().neighbours(scenario.nodeIds()));
    return new Initialization("topology", nodes, timeouts.answerNanos(), watchers, whenDone)
        .send(clients, node -> topology);
  }
}
