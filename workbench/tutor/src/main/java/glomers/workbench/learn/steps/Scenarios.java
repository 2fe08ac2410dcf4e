package glomers.workbench.learn.steps;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import glomers.workbench.scenario.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * The scenarios of the steps. Of the scenarios with a seed, the first are the smallest, so that the
 * first failure is small, too. All are strict, so that a failure shrinks by its findings. The class
 * is long because it has those of every step.
 */
public final class Scenarios {
  /** Seconds between the operations of a written schedule, in nanoseconds. */
  private static final long GAP = Scenario.millis(200);

  private static final int MOST_NODES = 5;

  /** How many of a challenge's first seeds have a shorter run. */
  static final int SHORT_CHALLENGES = 5;

  /** The seed of the run in which messages take time, among those that may be a storm. */
  static final long SLOW_STORM = 3;

  /** The least latency at which a reply takes longer than a program may expect. */
  private static final long SLOW_MILLIS = 600;

  /** No node of this run counts as far, and the greatest value comes first. */
  static final List<Long> ECHO_VALUES = List.of(1_000_059L, 1_000_037L);

  private static final List<Topology> TOPOLOGIES =
      List.of(Topology.GRID, Topology.LINE, Topology.TOTAL, Topology.TREE2);

  /** The kinds of faults that a program must survive; the last has a step of its own, too. */
  static final List<FaultKind> FAULTS =
      List.of(
          FaultKind.LOSS,
          FaultKind.DUPLICATE,
          FaultKind.ONE_WAY,
          FaultKind.PAUSE,
          FaultKind.SLOW,
          FaultKind.REORDER,
          FaultKind.PARTITION);

  private Scenarios() {}

  /**
   * One node: read, broadcast, read, and again. The first value is not 0, which a program may show
   * without having it.
   */
  public static Scenario conversation() {
    List<ScheduledOperation> operations = new ArrayList<>();
    long at = 0;
    operations.add(ScheduledOperation.read(at, "n0"));
    for (long value : List.of(7L, 0L, 1_000_000L)) {
      at += GAP;
      operations.add(ScheduledOperation.broadcast(at, "n0", value));
      at += GAP;
      operations.add(ScheduledOperation.read(at, "n0"));
    }
    return written(1, operations, List.of()).build();
  }

  /** One node, and four clients that ask at once. */
  static Scenario atOnce() {
    List<ScheduledOperation> operations = new ArrayList<>();
    for (long value = 1; value <= 4; value++) {
      operations.add(ScheduledOperation.broadcast(GAP, "n0", value));
    }
    return written(1, operations, List.of()).concurrency(operations.size()).build();
  }

  /**
   * One node, and many clients at a high rate, for processes. At a lower rate, a node without a
   * lock often survives. Each client waits for its reply, so a slow node just gets fewer requests.
   */
  static Scenario rush() {
    return strict(Challenge.C3A).concurrency(20).seconds(1).rate(5000).build();
  }

  /** Whether replies take over a second, which is far longer than in any challenge. */
  static boolean hasSlowLinks(Scenario scenario) {
    return scenario.latency().meanNanos() >= Scenario.millis(SLOW_MILLIS);
  }

  /** A challenge: small at first, later with its own settings. */
  public static Scenario challenge(Challenge challenge, long seed) {
    ScenarioBuilder builder = strict(challenge).seed(seed);
    return seed < SHORT_CHALLENGES
        ? builder.seconds(2 + seed).interval(2).build()
        : builder.build();
  }

  /** A challenge, in a few seconds of real time. */
  static Scenario shortly(Challenge challenge, double seconds) {
    return strict(challenge).seconds(seconds).interval(seconds / 4).build();
  }

  /** The beginning of a challenge, before ten seconds in which no client asks for anything. */
  static Scenario silence(Challenge challenge) {
    return strict(challenge).seconds(1.5).build();
  }

  /** A challenge with its own settings, which its targets and its table of costs need. */
  static Scenario full(Challenge challenge, long seed) {
    return strict(challenge).seed(seed).build();
  }

  /** A challenge's network without faults, in which each node gets one value from a client. */
  static Scenario oneValueEach(Challenge challenge) {
    Scenario full = full(challenge, 0);
    List<ScheduledOperation> operations = new ArrayList<>();
    for (int i = 0; i < full.nodeCount(); i++) {
      operations.add(
          ScheduledOperation.broadcast(Scenario.millis(50L * i), full.nodeIds().get(i), i));
    }
    return written(full.nodeCount(), operations, List.of()).latency(full.latency()).build();
  }

  /** A whole network; the first has two nodes and one value. */
  public static Scenario peers(long seed) {
    if (seed == 0) {
      return written(
              2,
              List.of(ScheduledOperation.broadcast(0, "n0", 0), ScheduledOperation.read(GAP, "n1")),
              List.of())
          .build();
    }
    return sized(seed).latency(seed % 2 == 0 ? 0 : 20).build();
  }

  /**
   * Two nodes, and values that come twice: from clients; in every other run from the network, too.
   * A request without an answer counts only if there was no fault.
   */
  static Scenario twice(long seed) {
    if (seed == 0) {
      return written(2, List.of(ScheduledOperation.broadcast(0, "n0", 0)), List.of()).build();
    }
    ScenarioBuilder builder = sized(seed).nodes(2).repeatValues(0.5);
    return seed % 2 == 0
        ? builder.faults(FaultKind.DUPLICATE).interval(1).build()
        : builder.build();
  }

  static Scenario echo() {
    return toFirstNode(2, ECHO_VALUES).build();
  }

  /** Values that clients send to n0 only, at times that no timer is likely to have. */
  private static ScenarioBuilder toFirstNode(int nodes, List<Long> values) {
    List<ScheduledOperation> operations = new ArrayList<>();
    long at = Scenario.millis(37);
    for (long value : values) {
      operations.add(ScheduledOperation.broadcast(at, "n0", value));
      at += Scenario.millis(217);
    }
    return written(nodes, operations, List.of());
  }

  /**
   * Three nodes or more, in all topologies. In one run, an answer takes two seconds, in which a
   * node may repeat a message without a pause.
   */
  static Scenario storm(long seed) {
    int nodes = 3 + (int) (seed % 3);
    if (seed < TOPOLOGIES.size()) {
      return written(nodes, List.of(ScheduledOperation.broadcast(0, "n0", 0)), List.of())
          .topology(TOPOLOGIES.get((int) seed))
          .latency(seed == SLOW_STORM ? 1000 : 0)
          .build();
    }
    return sized(seed).nodes(nodes).build();
  }

  /** The last node is cut off while a client sends one value to the first. */
  static Scenario oneCutOff(int nodes) {
    return written(
            nodes,
            List.of(
                ScheduledOperation.broadcast(GAP, "n0", 0),
                ScheduledOperation.read(2 * GAP, "n" + (nodes - 1))),
            List.of(new ScheduledFault(0, Scenario.seconds(2), cutOff(nodes - 1, nodes))))
        .build();
  }

  /** Partitions of five nodes, as in the challenge: there, no shape cuts one direction only. */
  static Scenario partition(long seed) {
    return sized(seed)
        .nodes(MOST_NODES)
        .faults(FaultKind.PARTITION)
        .interval(1.5)
        .seconds(1 + seed / 8.0)
        .build();
  }

  /**
   * A network that is whole in the end, with values that nodes may send again and again. The first
   * lasts for longer than a usual interval between two attempts: a shorter run can't tell silence
   * from waiting.
   */
  public static Scenario quiet(long seed) {
    if (seed == 0) {
      return written(
              2,
              List.of(
                  ScheduledOperation.broadcast(0, "n0", 0),
                  ScheduledOperation.broadcast(GAP, "n0", 1)),
              List.of())
          .seconds(7)
          .latency(50)
          .build();
    }
    return seed % 2 == 0
        ? sized(seed).seconds(2).latency(latency(seed)).build()
        : sized(seed)
            .nodes(MOST_NODES)
            .seconds(2)
            .faults(FaultKind.PARTITION)
            .interval(0.5)
            .build();
  }

  /**
   * Like the first of them, with large values and a third node: a node can take one peer's reply
   * for another's. And replies arrive soon, so that none is taken for late.
   */
  static Scenario quietOfThree() {
    return toFirstNode(3, EndlessValues.VALUES).seconds(7).latency(50).build();
  }

  /**
   * Three nodes get some values, and have time to become quiet. Then n0 gets one more value while
   * it hears nothing from its peers, for longer than a usual interval between two attempts.
   *
   * @param pause the seconds before the fault
   * @param rest the seconds from the fault's end to the recovery
   */
  static Scenario lateFault(FaultKind kind, int pause, int rest) {
    List<Long> values = EndlessRetries.VALUES;
    List<ScheduledOperation> operations =
        new ArrayList<>(toFirstNode(3, values.subList(0, 3)).build().schedule().invocations());
    operations.add(
        ScheduledOperation.broadcast(Scenario.seconds(pause) + GAP, "n0", values.getLast()));
    Fault cut =
        kind == FaultKind.PARTITION
            ? cutOff(1, 3)
            : Fault.cut(kind, List.of(new Link("n1", "n0"), new Link("n2", "n0")));
    ScheduledFault fault =
        new ScheduledFault(Scenario.seconds(pause), Scenario.seconds(pause + 5), cut);
    return written(3, operations, List.of(fault)).seconds(pause + 5 + rest).latency(50).build();
  }

  /** Now and then, an answer takes longer than a program may expect: more than a second. */
  private static long latency(long seed) {
    return seed % 8 == 6 ? SLOW_MILLIS : seed % 4 == 0 ? 50 : 80;
  }

  /**
   * One kind of fault, and from the middle on, all of them. In every fourth run, messages are lost
   * and take time: an answer to an earlier attempt then comes after the next value was sent.
   */
  static Scenario faults(long seed) {
    if (seed % 4 == 3) {
      return sized(seed).nodes(2).latency(100).faults(FaultKind.LOSS).interval(1).build();
    }
    // Faults that outlast a client's patience together are the challenge's own subject.
    ScenarioBuilder builder = sized(seed).seconds(Math.min(4.5, 2 + seed / 10.0)).interval(1);
    return seed < 20
        ? builder.faults(FAULTS.get((int) (seed % (FAULTS.size() - 1)))).build()
        : builder.faults(FAULTS).build();
  }

  /** Every kind of fault, in a few seconds of real time. */
  static Scenario faultsShortly() {
    return strict(Challenge.C3B).seconds(5).faults(FAULTS).interval(1).build();
  }

  /**
   * One of n1's neighbours is cut off, while the other pauses and then acknowledges several
   * attempts at once. A program that counts replies instead of peers stops retrying too early.
   */
  static Scenario slowPeer() {
    Fault cut = Fault.cut(FaultKind.PARTITION, List.of(new Link("n1", "n0")));
    List<ScheduledFault> faults =
        List.of(
            new ScheduledFault(0, Scenario.seconds(3), cut),
            new ScheduledFault(0, Scenario.millis(1700), Fault.pause(List.of("n2"))));
    return written(3, List.of(ScheduledOperation.broadcast(GAP, "n1", 100)), faults)
        .topology(Topology.LINE)
        .build();
  }

  /**
   * A link is cut in one direction while values flow. Replies to earlier messages still arrive, so
   * a program loses values if its replies don't say what they acknowledge.
   */
  static Scenario lateReplies() {
    List<ScheduledOperation> operations = new ArrayList<>();
    for (long value = 0; value < 12; value++) {
      operations.add(ScheduledOperation.broadcast(Scenario.millis(70 * value), "n0", 100 + value));
    }
    Fault cut = Fault.cut(FaultKind.ONE_WAY, List.of(new Link("n0", "n1")));
    ScheduledFault fault = new ScheduledFault(Scenario.millis(500), Scenario.millis(1500), cut);
    return written(2, operations, List.of(fault)).latency(100).build();
  }

  /** The first nodes of a cluster are cut off from the others. */
  static Fault cutOff(int first, int nodes) {
    return split(nodes, node -> node < first);
  }

  /** A partition between the nodes whose numbers pass a test, and the others. */
  static Fault split(int nodes, IntPredicate side) {
    List<String> names = NodeNames.numbered(nodes);
    Map<Boolean, List<String>> sides =
        names.stream().collect(Collectors.partitioningBy(name -> side.test(names.indexOf(name))));
    return Fault.cut(FaultKind.PARTITION, Link.between(sides.get(true), sides.get(false)));
  }

  private static ScenarioBuilder sized(long seed) {
    int nodes = Math.min(MOST_NODES, 2 + (int) (seed / 2));
    return strict(Challenge.C3B)
        .nodes(nodes)
        .seconds(Math.min(4, 1 + seed / 5.0))
        .topology(TOPOLOGIES.get((int) (seed % TOPOLOGIES.size())))
        .seed(seed);
  }

  public static ScenarioBuilder written(
      int nodes, List<ScheduledOperation> operations, List<ScheduledFault> faults) {
    Schedule schedule = Schedule.of(operations, faults);
    return strict(Challenge.C3B)
        .nodes(nodes)
        .seconds(Math.max(1, schedule.endNanos() / 1e9))
        .schedule(schedule);
  }

  private static ScenarioBuilder strict(Challenge challenge) {
    return ScenarioBuilder.of(challenge).strict();
  }
}
