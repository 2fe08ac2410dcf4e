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
 * The scenarios of the steps about crashes. Each has one more chance to lose a value than those
 * before it, so a program fails at the step that its mistake is about. They leave a process enough
 * time to start. Times are in tenths of a second.
 */
final class CrashScenarios {
  /** Between two starts of nodes, and from the last message to a crash. */
  private static final long PAUSE = 20;

  /** The number of outputs at which a handler is interrupted. */
  private static final int OUTPUTS = 5;

  private CrashScenarios() {}

  /** Clients broadcast values to n0, which crashes long after. */
  static Scenario restart(long seed) {
    return crashLater(seed, "n0");
  }

  /** The same with another node, which tells n0. */
  static Scenario received(long seed) {
    return crashLater(seed, "n1");
  }

  private static Scenario crashLater(long seed, String asked) {
    return scenario(
        2 + seed % 4,
        LongStream.rangeClosed(0, seed).mapToObj(value -> broadcast(value, asked, value)).toList(),
        List.of(crash(CrashKind.CRASH, seed + PAUSE, List.of("n0"), 0)));
  }

  /**
   * All nodes except n0, which is cut off, crash one after another. There is always one that has
   * the value in memory.
   */
  static Scenario oneByOne(long seed) {
    List<String> others = names(3 + seed % 3).subList(1, (int) (3 + seed % 3));
    List<ScheduledFault> faults = new ArrayList<>();
    long at = PAUSE;
    for (String node : others) {
      faults.add(crash(CrashKind.CRASH, at, List.of(node), 0));
      at += PAUSE;
    }
    faults.add(fault(0, at, Scenarios.cutOff(1, others.size() + 1)));
    return scenario(others.size() + 1L, List.of(broadcast(0, "n1", 0)), faults);
  }

  /**
   * A node crashes soon after it got a value, or in the middle of the handler. From the second
   * third of the runs on, another node sends it the value: first the only other node, so that no
   * relay makes up for a loss.
   */
  static Scenario atOnce(long seed) {
    long output = seed % (OUTPUTS + 1);
    long crash = output == 0 ? 1 : 0;
    String asked = seed > OUTPUTS ? "n1" : "n0";
    return scenario(
        seed < 2 * (OUTPUTS + 1) ? 2 : 3,
        List.of(broadcast(0, asked, 0), broadcast(PAUSE, "n1", 1)), // one must succeed
        List.of(crash(CrashKind.CRASH, crash, List.of("n0"), (int) output)));
  }

  /**
   * While a value may wait for its sync, one client reads and another repeats the broadcast. Then
   * n0 crashes. Processes get seed 0, which leaves them time to reply.
   */
  static Scenario beforeSync(long seed) {
    long gap = seed == 0 ? Scenario.millis(20) : 1;
    List<ScheduledOperation> operations =
        List.of(
            broadcast(0, "n0", 0),
            ScheduledOperation.read(gap, "n0"),
            ScheduledOperation.broadcast(gap, "n0", 0),
            broadcast(PAUSE, "n1", 1)); // one must succeed
    Fault crash = Fault.stop(CrashKind.CRASH, List.of("n0"), 0);
    return Scenarios.written(
            2, operations, List.of(new ScheduledFault(2 * gap, Scenario.millis(100), crash)))
        .concurrency(6) // three clients for each node
        .build();
  }

  /**
   * n0 is paused while n1 sends it values, crashes, and gets one more. Then n0 answers what n1 sent
   * before the crash, and n1's new messages are lost for a while.
   */
  static Scenario oldReplies(long seed) {
    long values = 3 - seed % 3; // processes get seed 0: several ids, even if one batch resends all
    List<ScheduledOperation> operations = new ArrayList<>();
    LongStream.range(0, values).forEach(old -> operations.add(broadcast(1 + old, "n1", old)));
    operations.add(broadcast(70, "n1", values));
    return scenario(
        2,
        operations,
        List.of(
            crash(CrashKind.CRASH, 50, List.of("n1"), 0),
            fault(0, 75, Fault.pause(List.of("n0"))),
            fault(50, 85, Fault.cut(FaultKind.PARTITION, List.of(new Link("n1", "n0"))))));
  }

  /** All nodes crash at the same time, once and then again and again. */
  static Scenario blackout(long seed) {
    return seed == 0
        ? scenario(
            2,
            List.of(broadcast(0, "n0", 0)),
            List.of(crash(CrashKind.BLACKOUT, PAUSE, names(2), 0)))
        : ScenarioBuilder.of(Challenge.C3B)
            .strict()
            .seed(seed)
            .seconds(2 + seed / 2.0)
            .nemesis(CrashKind.BLACKOUT)
            .interval(1)
            .build();
  }

  /**
   * Few nodes and many faults, so that messages carry values that are partly new. With latency, a
   * node sends values again before their acknowledgement arrives.
   */
  static Scenario busy(long seed) {
    return ScenarioBuilder.of(Challenge.C3B)
        .strict()
        .seed(seed)
        .nodes(seed % 4 == 3 ? 3 : 2)
        .concurrency(24) // a client waits five seconds for a node that is down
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

  private static ScheduledFault crash(CrashKind kind, long at, List<String> nodes, int output) {
    return fault(at, at + 1, Fault.stop(kind, nodes, output));
  }

  private static ScheduledFault fault(long from, long to, Fault fault) {
    return new ScheduledFault(Scenario.millis(100 * from), Scenario.millis(100 * to), fault);
  }
}
