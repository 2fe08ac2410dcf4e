package glomers.workbench.learn.steps;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

/**
 * The scenarios for the crash steps. Each scenario adds one way to lose a value, so the first
 * failing step identifies the mistake. The schedules leave enough time for a process to start.
 * Times are in tenths of a second.
 */
final class CrashScenarios {
  /** The pause that separates a crash from the previous broadcast or crash. */
  private static final long GAP = 20;

  private CrashScenarios() {}

  /**
   * Returns a scenario in which clients broadcast values to one node, and n0 crashes much later.
   */
  static Scenario crashLater(long seed, String recipient) {
    return scenario(
        2 + seed % 4,
        LongStream.rangeClosed(0, seed)
            .mapToObj(value -> broadcast(value, recipient, value))
            .toList(),
        List.of(crash(CrashKind.CRASH, seed + GAP, List.of("n0"))));
  }

  /**
   * Returns a scenario in which n0 misses a broadcast because it is cut off. Meanwhile the other
   * nodes crash one at a time, so at least one node always has the value in memory.
   */
  static Scenario oneByOne(long seed) {
    List<String> others = names(3 + seed % 3).subList(1, (int) (3 + seed % 3));
    List<ScheduledFault> faults = new ArrayList<>();
    long at = GAP;
    for (String node : others) {
      faults.add(crash(CrashKind.CRASH, at, List.of(node)));
      at += GAP;
    }
    faults.add(fault(0, at, Scenarios.cutOff(1, others.size() + 1)));
    return scenario(others.size() + 1L, List.of(broadcast(0, "n1", 0)), faults);
  }

  /**
   * Returns the simplest crash: n0 crashes at an output of its first broadcast, or with the output
   * 0, just afterwards.
   */
  static Scenario immediateCrash(long output) {
    long at = output == 0 ? 1 : 0;
    return scenario(
        2,
        // The second broadcast is there because a run needs at least one that succeeds.
        List.of(broadcast(0, "n0", 0), broadcast(GAP, "n1", 1)),
        List.of(fault(at, at + 1, Fault.stop(CrashKind.CRASH, List.of("n0"), (int) output))));
  }

  /**
   * Returns a scenario that tests whether n0 confirms a value before syncing it. Just after a
   * broadcast, clients read from n0 and repeat the broadcast. Then n0 crashes.
   */
  static Scenario beforeSync() {
    long gap = Scenario.millis(20); // gives a process time to reply
    List<ScheduledOperation> operations =
        List.of(
            broadcast(0, "n0", 0),
            ScheduledOperation.read(gap, "n0"),
            ScheduledOperation.broadcast(gap, "n0", 0),
            broadcast(GAP, "n1", 1)); // This ensures a successful broadcast, which every run needs.
    Fault crash = Fault.stop(CrashKind.CRASH, List.of("n0"), 0);
    return Scenarios.written(
            2, operations, List.of(new ScheduledFault(2 * gap, Scenario.millis(100), crash)))
        .concurrency(6) // three clients for each node
        .build();
  }

  /**
   * Returns a scenario in which n1 restarts, and then receives replies to its old requests. Its new
   * requests are being dropped, so n1 must not mistake those replies for new acknowledgements.
   */
  static Scenario oldReplies(long seed) {
    // Broadcast several values, so that n1 crashes with several requests unanswered even if it
    // batches retries. Seed 0 gets the most values, because real-time runs use only that seed.
    long values = 3 - seed % 3;
    List<ScheduledOperation> operations = new ArrayList<>();
    LongStream.range(0, values).forEach(old -> operations.add(broadcast(1 + old, "n1", old)));
    operations.add(broadcast(70, "n1", values));
    return scenario(
        2,
        operations,
        List.of(
            crash(CrashKind.CRASH, 50, List.of("n1")),
            fault(0, 75, Fault.pause(List.of("n0"))),
            fault(50, 85, Fault.cut(FaultKind.PARTITION, List.of(new Link("n1", "n0"))))));
  }

  /**
   * Returns a scenario in which all nodes crash together: once for seed 0, and repeatedly for other
   * seeds.
   */
  static Scenario blackout(long seed) {
    return seed == 0
        ? scenario(
            2, List.of(broadcast(0, "n0", 0)), List.of(crash(CrashKind.BLACKOUT, GAP, names(2))))
        : ScenarioBuilder.of(Challenge.C3B)
            .strict()
            .seed(seed)
            .seconds(2 + seed / 2.0)
            .nemesis(CrashKind.BLACKOUT)
            .interval(1)
            .build();
  }

  /**
   * Returns a scenario with few nodes and many faults, so that messages carry a mix of new and
   * known values. Some seeds add latency, so that nodes resend values before the acknowledgements
   * arrive.
   */
  static Scenario busy(long seed) {
    return ScenarioBuilder.of(Challenge.C3B)
        .strict()
        .seed(seed)
        .nodes(seed % 4 == 3 ? 3 : 2)
        .concurrency(24) // A crash blocks a node's clients for five seconds, so use many clients.
        .seconds(4)
        .rate(20)
        .latency(seed % 3 == 2 ? 150 : 0)
        .repeatValues(0.2)
        .nemesis(CrashKind.CRASH, FaultKind.PARTITION)
        .interval(0.5)
        .build();
  }

  private static Scenario scenario(
      long nodes, List<ScheduledOperation> operations, List<ScheduledFault> faults) {
    return Scenarios.written((int) nodes, operations, faults).build();
  }

  private static List<String> names(long nodes) {
    return NodeNames.numbered((int) nodes);
  }

  private static ScheduledOperation broadcast(long at, String node, long value) {
    return ScheduledOperation.broadcast(Scenario.millis(100 * at), node, value);
  }

  private static ScheduledFault crash(CrashKind kind, long at, List<String> nodes) {
    return fault(at, at + 1, Fault.stop(kind, nodes, 0));
  }

  private static ScheduledFault fault(long from, long to, Fault fault) {
    return new ScheduledFault(Scenario.millis(100 * from), Scenario.millis(100 * to), fault);
  }
}
