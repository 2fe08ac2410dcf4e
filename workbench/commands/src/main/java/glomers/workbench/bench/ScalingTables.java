package glomers.workbench.bench;

import glomers.workbench.bench.ScalingTable.Column;
import glomers.workbench.cluster.process.ProcessCluster;
import glomers.workbench.diagnosis.DiagnosedCluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.journal.Journal;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.program.SystemUnderTest;
import glomers.workbench.run.Outcome;
import glomers.workbench.run.Simulation;
import glomers.workbench.run.TestRun;
import glomers.workbench.run.Timeouts;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.text.Figures;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how messages and latency grow in virtual time, the same in every run and on any machine;
 * and how time, memory and latency of real processes grow on this one.
 *
 * @param systems programs that can run in this process
 */
record ScalingTables(List<SystemUnderTest> systems, ScalingConfig config, NodeLauncher launcher) {
  private static final Column<Outcome> LOST =
      new Column<>("lost", 0, false, outcome -> outcome.workload().lost().size());
  private static final Column<Outcome> PER_VALUE =
      new Column<>("msgs/value", 1, true, ScalingTables::perValue);
  private static final Column<Outcome> PER_NODE =
      new Column<>("per node", 2, true, it -> perValue(it) / it.scenario().nodeCount());
  private static final Column<Outcome> PER_NODE_SQUARED =
      new Column<>(
          "per node\u00b2", 3, true, it -> perValue(it) / Math.pow(it.scenario().nodeCount(), 2));
  private static final Column<Outcome> PER_SECOND =
      new Column<>(
          "msgs/s",
          0,
          true,
          it -> it.net().servers().sent() / (it.scenario().timeLimitNanos() / 1e9));
  private static final Column<Outcome> HALF =
      new Column<>("median delay ms", "half-ms", 0, true, outcome -> latency(outcome, "0.5"));
  private static final Column<Outcome> ALL =
      new Column<>("longest delay ms", "all-ms", 0, true, outcome -> latency(outcome, "1"));

  private static final long SEED = 1;
  private static final long LATENCY_MILLIS = 100;
  private static final int RATE = 100;
  private static final int MANY_NODES = 25;
  private static final int FEW_NODES = 5;

  /** Low enough for two cores to carry the messages of flooding between 25 processes. */
  private static final int RATE_OF_PROCESSES = 20;

  private static final int WINDOW = 1000;
  private static final int READS = 9;

  private static double perValue(Outcome outcome) {
    return outcome.workload().attempts() == 0 ? Double.NaN : outcome.messagesPerValue();
  }

  private static double latency(Outcome outcome, String quantile) {
    Long millis = outcome.workload().stableLatencies().get(quantile);
    return millis == null ? Double.NaN : millis;
  }

  ScalingTable<Outcome> simulatedByNodes() throws BenchException, InterruptedException {
    return new ScalingTable<>(
            "simulated-by-nodes",
            "simulated: %s operations per second for %s s, %s ms latency"
                .formatted(RATE, config.seconds(), LATENCY_MILLIS),
            "nodes",
            List.of(
                new Column<>("msgs/op", 1, true, Outcome::messagesPerOperation),
                PER_VALUE,
                PER_NODE,
                PER_NODE_SQUARED,
                HALF,
                ALL))
        .fill(
            systems,
            config.simulatedNodes(),
            (system, nodes) -> simulate(system, nodes, RATE, config.seconds()));
  }

  ScalingTable<Outcome> simulatedByRate() throws BenchException, InterruptedException {
    return new ScalingTable<>(
            "simulated-by-rate",
            "simulated: %s nodes for %s s, %s ms latency"
                .formatted(MANY_NODES, config.seconds(), LATENCY_MILLIS),
            "rate",
            List.of(
                new Column<>("values", 0, true, outcome -> outcome.workload().attempts()),
                PER_SECOND,
                PER_VALUE,
                HALF.withoutExponent(),
                ALL.withoutExponent()))
        .fill(
            systems,
            config.rates(),
            (system, rate) -> simulate(system, MANY_NODES, rate, config.seconds()));
  }

  ScalingTable<Outcome> simulatedByValues() throws BenchException {
    ScalingTable<Outcome> table =
        new ScalingTable<>(
            "simulated-by-values",
            "simulated: %s nodes, %s operations per second, %s ms latency"
                .formatted(FEW_NODES, RATE, LATENCY_MILLIS),
            "values",
            List.of(PER_VALUE, HALF, ALL));
    for (SystemUnderTest system : systems) {
      for (int seconds : config.fillSeconds()) {
        Outcome outcome = simulate(system, FEW_NODES, RATE, seconds);
        table.add(system.label(), outcome.workload().attempts(), outcome);
      }
    }
    return table;
  }

  ScalingTable<ConcurrentStart> started() throws BenchException, InterruptedException {
    return new ScalingTable<ConcurrentStart>(
            "processes-started",
            "processes: starting all nodes at once",
            "nodes",
            List.of(
                new Column<>("ready ms", 0, true, ConcurrentStart::millis),
                new Column<>("ms/node", 1, true, start -> start.millis() / start.nodes()),
                new Column<>("MB", 1, true, ConcurrentStart::megabytes),
                new Column<>("MB/node", 1, true, start -> start.megabytes() / start.nodes())))
        .fill(
            systems,
            config.startedNodes(),
            (system, nodes) -> ConcurrentStart.measure(launcher, system, nodes));
  }

  ScalingTable<Outcome> processesByNodes() throws BenchException, InterruptedException {
    return new ScalingTable<>(
            "processes-by-nodes",
            "processes: %s operations per second for %s s, no added latency"
                .formatted(RATE_OF_PROCESSES, config.seconds()),
            "nodes",
            List.of(
                LOST,
                PER_VALUE,
                PER_NODE,
                PER_NODE_SQUARED,
                HALF.withoutExponent(),
                ALL.withoutExponent()))
        .fill(
            systems,
            config.processNodes(),
            (system, nodes) -> test(system, nodes, RATE_OF_PROCESSES));
  }

  ScalingTable<Outcome> processesByRate() throws BenchException, InterruptedException {
    return new ScalingTable<>(
            "processes-by-rate",
            "processes: %s nodes for %s s, no added latency".formatted(FEW_NODES, config.seconds()),
            "rate",
            List.of(LOST, PER_SECOND, PER_VALUE, HALF.withoutExponent(), ALL.withoutExponent()))
        .fill(systems, config.processRates(), (system, rate) -> test(system, FEW_NODES, rate));
  }

  private record Holding(double megabytes, double firstRead, double read, double roundTrip) {}

  ScalingTable<Holding> processesByValues() throws BenchException, InterruptedException {
    ScalingTable<Holding> table =
        new ScalingTable<>(
            "processes-by-values",
            "processes: one node, by number of values stored",
            "values",
            List.of(
                new Column<>("MB", 1, true, Holding::megabytes),
                new Column<>("first read ms", 2, true, Holding::firstRead),
                new Column<>("read ms", 2, true, Holding::read),
                new Column<>("round trip us", 0, true, Holding::roundTrip)));
    for (SystemUnderTest system : systems) {
      try (BenchClient node = launcher.startAlone(system)) {
        int held = 0;
        for (int values : config.values()) {
          LoadGenerator.pipelined(node, held, values - held, WINDOW);
          table.add(system.label(), values, holding(node, values));
          held = values + READS;
        }
      }
    }
    return table;
  }

  private static Holding holding(BenchClient node, int values) throws BenchException {
    double megabytes = node.residentMegabytes();
    double firstRead = LoadGenerator.read(node, values) / 1e6;
    List<Double> reads = new ArrayList<>();
    List<Double> roundTrips = new ArrayList<>();
    for (int held = values; held < values + READS; held++) {
      roundTrips.add(LoadGenerator.oneByOne(node, held, 1)[0] / 1e3);
      reads.add(LoadGenerator.read(node, held + 1) / 1e6);
    }
    return new Holding(megabytes, firstRead, Figures.median(reads), Figures.median(roundTrips));
  }

  private static ScenarioBuilder scenario(int nodes, int rate, int seconds) {
    return ScenarioBuilder.of(Challenge.C3B).nodes(nodes).rate(rate).seconds(seconds);
  }

  private static Outcome simulate(SystemUnderTest system, int nodes, int rate, int seconds)
      throws BenchException {
    Scenario scenario = scenario(nodes, rate, seconds).latency(LATENCY_MILLIS).seed(SEED).build();
    return completed(
        system, Simulation.run(scenario, system.inProcess().orElseThrow(), system.args()));
  }

  private Outcome test(SystemUnderTest system, int nodes, int rate)
      throws BenchException, InterruptedException {
    Scenario scenario = scenario(nodes, rate, config.seconds()).build();
    EventLoop loop = EventLoop.realTime();
    DiagnosedCluster cluster =
        new DiagnosedCluster(
            loop,
            new ProcessCluster(loop, system.command(), scenario.nodeIds(), launcher.directory()));
    return completed(
        system,
        new TestRun(scenario, loop, cluster, Timeouts.MAELSTROM, operation -> {}, Journal.NONE)
            .run());
  }

  private static Outcome completed(SystemUnderTest system, Outcome outcome) throws BenchException {
    if (!outcome.completed()) {
      String why =
          outcome.findings().stream().findFirst().map(Finding::message).orElse("reason unknown");
      throw new BenchException(system, "could not be tested: " + why);
    }
    return outcome;
  }
}
