package glomers.workbench.run;

import glomers.common.node.NodeProgram;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.cluster.NodeLog;
import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.network.Lateness;
import glomers.workbench.network.Network;
import glomers.workbench.scenario.Latency;
import glomers.workbench.scenario.Scenario;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Runs and outcomes, with defaults for the parts that a test is not about. */
public final class TestRuns {
  private TestRuns() {}

  public static TestRun of(Scenario scenario, EventLoop loop, Cluster cluster) {
    return of(scenario, loop, cluster, Journal.NONE);
  }

  public static TestRun of(Scenario scenario, EventLoop loop, Cluster cluster, Journal journal) {
    return new TestRun(scenario, loop, cluster, Timeouts.MAELSTROM, _ -> {}, journal);
  }

  /** Simulates a program, and passes on what its nodes log. */
  public static Outcome logged(Scenario scenario, Supplier<NodeProgram> program, NodeLog log) {
    return Simulation.run(
        scenario, program, List.of(), _ -> {}, Journal.NONE, log, EventLoop.virtual());
  }

  /** Returns a network with a constant latency, in nanoseconds. */
  public static Network network(EventLoop loop, long latency, Journal journal) {
    Latency constant = new Latency(latency, Latency.Distribution.CONSTANT);
    return new Network(loop, constant, new SplittableRandom(1), journal, _ -> {});
  }

  /** Returns a copy of an outcome in which the workbench observed something else. */
  public static Outcome observing(
      Outcome run, Lateness lateness, List<Finding> findings, List<LoggedException> exceptions) {
    return new Outcome(
        run.scenario(),
        run.history(),
        run.workload(),
        run.stats(),
        run.availability(),
        run.net(),
        lateness,
        run.injectedFaults(),
        run.quiescence(),
        findings,
        exceptions,
        run.completed(),
        run.abortedBy(),
        run.schedule(),
        run.isSimulated());
  }
}
