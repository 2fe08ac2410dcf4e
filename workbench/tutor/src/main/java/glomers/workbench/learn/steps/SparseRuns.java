package glomers.workbench.learn.steps;

import static glomers.workbench.scenario.Scenario.millis;

import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.RandomStreams;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * Generates sparse runs: few nodes, few values, one or two faults, and then silence. In a busy run,
 * later values often repair a loss, and so hide it.
 */
enum SparseRuns implements Check {
  PARTITIONS(5, 20, 14_000, List.of(FaultKind.PARTITION)),
  /** The faults are short, so that even two pauses in a row leave a node time to answer. */
  FAULTS(5, 100, 2_000, Scenarios.FAULTS),
  /** Runs without a fault, to which {@link RandomCrashes} adds a crash. */
  BEFORE_CRASH(3, 100, 0, List.of()),
  CRASHES(4, 100, 4_500, List.of(FaultKind.PARTITION, CrashKind.CRASH, CrashKind.BLACKOUT));

  /** No fault lasts beyond this time, which the task of the step {@code partition} promises. */
  private static final long LAST_MILLIS = 15_000;

  /** With these gaps, a timer of any usual interval has both batches and single values to send. */
  private static final List<Integer> MAX_GAP_MILLIS = List.of(1, 20, 400, 1500, 3000);

  private static final int MAX_VALUES = 6;
  private static final int SEEDS = 60;

  private final int maxNodes;
  private final int latencyMillis;
  private final int maxFaultMillis;

  @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list
  private final List<? extends Fault.Kind> kinds;

  SparseRuns(
      int maxNodes, int latencyMillis, int maxFaultMillis, List<? extends Fault.Kind> kinds) {
    this.maxNodes = maxNodes;
    this.latencyMillis = latencyMillis;
    this.maxFaultMillis = maxFaultMillis;
    this.kinds = kinds;
  }

  @Override
  public int seeds() {
    return SEEDS;
  }

  @Override
  public StepResult run(
      Subject subject, StepJudge judge, CounterexampleFiles files, WorkShare share)
      throws IOException, InterruptedException {
    return new ScenarioCheck(SEEDS, this::draw, List.of())
        .run(subject, judge.ofFewRequests(), files, share);
  }

  Scenario draw(long seed) {
    RandomGenerator random = RandomStreams.stream(seed, name());
    List<String> nodes = NodeNames.numbered(random.nextInt(2, maxNodes + 1));
    List<ScheduledOperation> operations = operations(nodes, random);
    long last = TimeUnit.NANOSECONDS.toMillis(operations.getLast().atNanos());
    List<ScheduledFault> faults = new ArrayList<>();
    for (int count = kinds.isEmpty() ? 0 : random.nextInt(1, 3); count > 0; count--) {
      long from = random.nextInt(3) == 0 ? 0 : random.nextLong(Math.min(last + 500, LAST_MILLIS));
      long length = 1L + random.nextInt(maxFaultMillis / pick(List.of(1, 1, 4), random));
      long to = Math.min(from + length, LAST_MILLIS);
      faults.add(new ScheduledFault(millis(from), millis(to), fault(nodes, random)));
    }
    return Scenarios.written(nodes.size(), operations, faults)
        .concurrency(nodes.size() * (hasManyClients() ? 2 * MAX_VALUES : 1))
        .latency(faults.isEmpty() || seed % 2 == 1 ? latencyMillis : 0)
        .seed(seed)
        .build();
  }

  /** Whether each node has several clients, because a crash blocks a client for five seconds. */
  private boolean hasManyClients() {
    return this == BEFORE_CRASH || this == CRASHES;
  }

  /**
   * Draws values in no order, which many clients may also repeat. But the values of a node's only
   * client grow, as under Maelstrom, so a program that relies on that just gets a {@link Remark}.
   */
  private List<ScheduledOperation> operations(List<String> nodes, RandomGenerator random) {
    List<ScheduledOperation> operations = new ArrayList<>();
    int node = 0;
    long at = 0;
    for (int i = 0, count = random.nextInt(1, MAX_VALUES + 1); i < count; i++) {
      node = i == 0 || random.nextBoolean() ? random.nextInt(nodes.size()) : node;
      long value = hasManyClients() ? random.nextInt(MAX_VALUES) : 10L * node + i;
      operations.add(ScheduledOperation.broadcast(at, nodes.get(node), value));
      if (random.nextInt(3) == 0) {
        operations.add(ScheduledOperation.read(at + 1, nodes.get(node)));
      }
      at += 2 + millis(random.nextInt(pick(MAX_GAP_MILLIS, random)));
    }
    return operations;
  }

  /** Draws a fault. In a small cluster, Maelstrom's ring would cut links in only one direction. */
  private Fault fault(List<String> nodes, RandomGenerator random) {
    Fault.Kind kind = pick(kinds, random);
    int side = random.nextInt(1, (1 << nodes.size()) - 1); // one bit per node
    return kind == FaultKind.PARTITION
        ? Scenarios.split(nodes.size(), node -> (side >> node & 1) == 1)
        : kind.draw(nodes, random);
  }

  private static <T> T pick(List<T> choices, RandomGenerator random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
