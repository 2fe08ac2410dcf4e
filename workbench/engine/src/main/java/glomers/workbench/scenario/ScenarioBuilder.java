package glomers.workbench.scenario;

import glomers.workbench.scenario.Latency.Distribution;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * Builds a scenario from a challenge's settings or from another scenario. Settings that are not
 * changed keep their values. Not thread-safe.
 *
 * <pre>{@code
 * Scenario scenario =
 *     ScenarioBuilder.of(Challenge.C3B)
 *         .nodes(5)
 *         .seconds(10)
 *         .faults(FaultKind.PARTITION)
 *         .seed(7)
 *         .build();
 * }</pre>
 */
public final class ScenarioBuilder {
  private List<String> nodes;
  private long timeLimitNanos;
  private double rate;
  private IntUnaryOperator concurrency = nodeCount -> nodeCount;
  private Latency latency;
  private Topology topology = Topology.GRID;
  private long topologyDelayNanos;
  private List<Fault.Kind> faults;
  private long intervalNanos = Scenario.DEFAULT_INTERVAL_NANOS;
  private double repeatShare;
  private Optional<Double> availability = Optional.empty();
  private Optional<Targets> targets;
  private boolean strict;
  private long seed;
  private Schedule schedule = Schedule.NONE;

  private ScenarioBuilder() {}

  private ScenarioBuilder(Scenario scenario) {
    nodes = scenario.nodeIds();
    timeLimitNanos = scenario.timeLimitNanos();
    rate = scenario.rate();
    if (scenario.concurrency() != scenario.nodeCount()) {
      concurrency(scenario.concurrency());
    }
    latency = scenario.latency();
    topology = scenario.topology();
    topologyDelayNanos = scenario.topologyDelayNanos();
    faults = scenario.faults();
    intervalNanos = scenario.nemesisIntervalNanos();
    repeatShare = scenario.repeatShare();
    availability = scenario.availability();
    targets = scenario.targets();
    strict = scenario.strict();
    seed = scenario.seed();
    schedule = scenario.schedule();
  }

  /** Starts from a challenge's settings and seed 0. */
  public static ScenarioBuilder of(Challenge challenge) {
    return new ScenarioBuilder().challenge(challenge);
  }

  /** Starts from another scenario, including its schedule. */
  public static ScenarioBuilder of(Scenario scenario) {
    return new ScenarioBuilder(scenario);
  }

  /** Replaces the settings that a challenge has by those of another. */
  public ScenarioBuilder challenge(Challenge challenge) {
    challenge.apply(this);
    targets = challenge.targets();
    return this;
  }

  /** Sets the number of nodes; they are named {@code n0}, {@code n1}, … */
  public ScenarioBuilder nodes(int count) {
    return nodes(NodeNames.numbered(Math.min(count, Scenario.MAX_NODES + 1)));
  }

  /** Sets the nodes by their names. */
  public ScenarioBuilder nodes(List<String> names) {
    nodes = List.copyOf(names);
    return this;
  }

  /** Sets how long clients invoke operations, in seconds. */
  public ScenarioBuilder seconds(double timeLimit) {
    return timeLimit(Scenario.seconds(timeLimit));
  }

  /** Sets how long clients invoke operations, in nanoseconds. */
  public ScenarioBuilder timeLimit(long nanos) {
    timeLimitNanos = nanos;
    return this;
  }

  /**
   * Sets the time limit to the schedule's end. If operations are drawn from the seed, the limit
   * only grows, to a day at most.
   */
  public ScenarioBuilder fitTimeLimitToSchedule() {
    if (schedule.operations().isPresent()) {
      return timeLimit(schedule.endNanos());
    }
    long end = Math.min(schedule.endNanos(), Scenario.seconds(Scenario.MAX_SECONDS));
    return timeLimit(Math.max(timeLimitNanos, end));
  }

  /** Sets the operations per second, over all clients together. */
  public ScenarioBuilder rate(double hertz) {
    rate = hertz;
    return this;
  }

  /** Sets the number of clients. The default is one for each node. */
  public ScenarioBuilder concurrency(int clients) {
    return concurrency(nodeCount -> clients);
  }

  /** Sets the number of clients for a number of nodes. */
  ScenarioBuilder concurrency(IntUnaryOperator clients) {
    concurrency = clients;
    return this;
  }

  /** Sets one latency for every message between nodes, in milliseconds. */
  public ScenarioBuilder latency(long millis) {
    return latency(millis, Distribution.CONSTANT);
  }

  /**
   * Sets the latency of messages between nodes as a distribution around a mean, in milliseconds.
   */
  public ScenarioBuilder latency(long meanMillis, Distribution distribution) {
    return latency(new Latency(Scenario.millis(meanMillis), distribution));
  }

  public ScenarioBuilder latency(Latency ofMessages) {
    latency = ofMessages;
    return this;
  }

  ScenarioBuilder meanLatency(long nanos) {
    return latency(new Latency(nanos, latency.distribution()));
  }

  ScenarioBuilder latencies(Distribution distribution) {
    return latency(new Latency(latency.meanNanos(), distribution));
  }

  public ScenarioBuilder topology(Topology neighbours) {
    topology = neighbours;
    return this;
  }

  /** Sets the time from the last {@code init_ok} to {@code topology}, in nanoseconds. */
  public ScenarioBuilder topologyDelay(long nanos) {
    topologyDelayNanos = nanos;
    return this;
  }

  /** Sets the kinds of faults to inject; it replaces those set before. */
  public ScenarioBuilder faults(FaultKind... some) {
    return faults(List.of(some));
  }

  public ScenarioBuilder faults(Collection<FaultKind> some) {
    return nemesis(List.copyOf(some));
  }

  /** Sets the kinds of faults to inject, which may be crashes, too. */
  public ScenarioBuilder nemesis(Fault.Kind... some) {
    return nemesis(List.of(some));
  }

  public ScenarioBuilder nemesis(List<? extends Fault.Kind> some) {
    faults = List.copyOf(some);
    return this;
  }

  /**
   * Sets the mean time from a fault's start to its end, and from there to the next start, in
   * seconds.
   */
  public ScenarioBuilder interval(double mean) {
    return intervalNanos(Scenario.seconds(mean));
  }

  public ScenarioBuilder intervalNanos(long mean) {
    intervalNanos = mean;
    return this;
  }

  /** Sets the share of broadcasts that repeat an earlier value, from 0 to 1. */
  public ScenarioBuilder repeatValues(double share) {
    repeatShare = share;
    return this;
  }

  /** Sets the share of operations that must succeed, from 0 to 1. */
  public ScenarioBuilder availability(double least) {
    availability = Optional.of(least);
    return this;
  }

  /** Makes every finding invalidate the test. */
  public ScenarioBuilder strict() {
    return strict(true);
  }

  public ScenarioBuilder strict(boolean judged) {
    strict = judged;
    return this;
  }

  /** Sets operations and faults that are given explicitly instead of drawn from the seed. */
  public ScenarioBuilder schedule(Schedule written) {
    schedule = written;
    return this;
  }

  public ScenarioBuilder seed(long number) {
    seed = number;
    return this;
  }

  /**
   * Builds the scenario.
   *
   * @throws IllegalArgumentException if a setting is not allowed; the message says which and why
   */
  public Scenario build() {
    return new Scenario(
        nodes,
        timeLimitNanos,
        rate,
        concurrency.applyAsInt(nodes.size()),
        latency,
        topology,
        topologyDelayNanos,
        faults,
        intervalNanos,
        repeatShare,
        availability,
        targets,
        strict,
        seed,
        schedule);
  }
}
