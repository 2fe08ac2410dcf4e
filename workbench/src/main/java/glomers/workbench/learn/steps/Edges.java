package glomers.workbench.learn.steps;

import static glomers.workbench.scenario.Challenge.C3A;
import static glomers.workbench.scenario.Challenge.C3B;
import static glomers.workbench.scenario.Challenge.C3C;

import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Link;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScheduledFault;
import glomers.workbench.scenario.ScheduledOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Written runs that seeds rarely or never draw. Seeds follow Maelstrom's habits: about a hundred
 * values, which count up from 0, and at most five nodes. Times are in milliseconds.
 */
final class Edges {
  /** A challenge has about 100 values in its 20 s, and rarely more than 130. */
  private static final long[] MANY = LongStream.range(0, 140).toArray();

  private Edges() {}

  /** A step with its runs: rare runs of the challenge, and values that are not positions. */
  static Step addedTo(Step step) {
    List<Check> checks = new ArrayList<>(List.of(step.check()));
    required(step.id()).forEach(edge -> checks.add(edge.besides(step.check())));
    return checks.size() == 1 ? step : step.with(new Check.All(checks));
  }

  private static List<Edge> required(String step) {
    List<ScheduledOperation> late = values("n1 n1 n0", 200, 1, 7, 17);
    return switch (step) {
      case "challenge-3a" -> List.of(edge("140 values", 1, values("n0", 140, MANY)));
      case "peers" ->
          List.of(
              edge(
                  "values that don't count up from 0",
                  2,
                  values("n0 n1", 200, 200, 237, 274, 311)));
      case "challenge-3b" -> List.of(edge("140 values", 2, values("n0 n1", 140, MANY)));
      case "partition" ->
          List.of(
              edge(
                  "a partition that leaves n0 with 0 and 3, and n1 with 1 and 2",
                  2,
                  values("n0 n1 n1 n0", 200, 0, 1, 2, 3),
                  cut(1, 2, 2000)),
              edge("a partition that lets 17 reach n0 before 1 and 7", 2, late, cut(1, 2, 1000)));
      case "faults" -> // for the usual timers, one of these puts the values into two messages in a
                       // row
          Stream.of(150, 330, 700)
              .map(
                  interval ->
                      edge(
                          "messages that overtake each other",
                          2,
                          values("n0", interval, 0, 1),
                          fault(0, 2000, Fault.sampled(FaultKind.REORDER, 100, 0))))
              .toList();
      case "received" ->
          List.of(
              edge(
                  "a crash of n0, which got 17 before 1 and 7",
                  2,
                  values("n1", 30, 1, 7, 17),
                  cut(1, 2, 50),
                  crash("n0", 2000)));
      case "resend" ->
          List.of(
              edge(
                  "a crash of only the node that got the value from a client",
                  3,
                  values("n1", 0, 0),
                  cut(1, 3, 4000),
                  crash("n1", 2000)));
      case "challenge-crash" ->
          List.of(
              edge(
                  "a crash of n0, which got 17 from a client before 1 and 7 from n1",
                  2,
                  late,
                  cut(1, 2, 1000),
                  crash("n0", 8000)),
              edge(
                  "140 values and two blackouts during a partition of 20 s",
                  2,
                  values("n1", 10, MANY),
                  cut(1, 2, 20_000),
                  blackout(2, 2000),
                  blackout(2, 4000)));
      default -> List.of();
    };
  }

  /** Runs that a challenge never has, with its own kinds of faults. */
  static List<Edge> beyond(Challenge challenge) {
    int nodes = challenge == C3A ? 1 : 2;
    long[] dozen = LongStream.range(0, 12).toArray();
    long[] thousand = LongStream.range(0, 1100).toArray();
    List<Edge> edges = new ArrayList<>();
    edges.add(edge("values that descend", nodes, values("n0", 1000, 1000, 130, 30, 7, 0)));
    edges.add(
        edge(
            "a value that needs more than 32 bits",
            nodes,
            values("n0", 1000, 7, 5_000_000_000L, 5_000_000_001L)));
    edges.add(edge("1,100 values, 50 a second", nodes, values("n0", 20, thousand)));
    if (challenge.compareTo(C3B) >= 0) {
      edges.add(edge("25 nodes", 25, values("n0 n11 n24", 50, dozen)));
    }
    if (challenge.compareTo(C3C) >= 0) {
      edges.add(edge("a partition of 40 s", 2, values("n0 n1", 1000, 0, 1), cut(1, 2, 40_000)));
      edges.add(
          edge(
              "140 values during a partition of 20 s",
              2,
              values("n0", 140, MANY),
              cut(1, 2, 20_000)));
      edges.add(
          edge("25 nodes and a partition", 25, values("n0 n11 n24", 50, dozen), cut(11, 25, 1000)));
    }
    if (challenge == Challenge.CRASH) {
      edges.addAll(edges.stream().map(Edges::withBlackout).toList());
    }
    return edges;
  }

  private static Edge withBlackout(Edge edge) {
    Scenario before = edge.scenario();
    List<ScheduledFault> faults = new ArrayList<>(before.schedule().scheduledFaults());
    faults.add(blackout(before.nodeCount(), before.timeLimitNanos() / 1_000_000 + 2000));
    return new Edge(
        edge.unusual() + ", and then a blackout",
        Scenarios.written(before.nodeCount(), before.schedule().invocations(), faults).build());
  }

  private static Edge edge(
      String unusual, int nodes, List<ScheduledOperation> values, ScheduledFault... faults) {
    return new Edge(unusual, Scenarios.written(nodes, values, List.of(faults)).build());
  }

  /** Broadcasts at an interval, to some nodes in turn. */
  private static List<ScheduledOperation> values(String nodes, long interval, long... values) {
    List<String> names = List.of(nodes.split(" "));
    List<ScheduledOperation> all = new ArrayList<>();
    for (int i = 0; i < values.length; i++) {
      all.add(
          ScheduledOperation.broadcast(
              Scenario.millis(i * interval), names.get(i % names.size()), values[i]));
    }
    return all;
  }

  /** From the start, the first nodes are cut off from the others. */
  private static ScheduledFault cut(int first, int nodes, long until) {
    List<String> names = NodeNames.numbered(nodes);
    List<Link> links = new ArrayList<>();
    for (String one : names.subList(0, first)) {
      for (String other : names.subList(first, nodes)) {
        links.addAll(List.of(new Link(one, other), new Link(other, one)));
      }
    }
    return fault(0, until, Fault.cut(FaultKind.PARTITION, links));
  }

  private static ScheduledFault crash(String node, long at) {
    return fault(at, at + 100, Fault.stop(CrashKind.CRASH, List.of(node), 0));
  }

  private static ScheduledFault blackout(int nodes, long at) {
    return fault(at, at + 100, Fault.stop(CrashKind.BLACKOUT, NodeNames.numbered(nodes), 0));
  }

  private static ScheduledFault fault(long from, long to, Fault fault) {
    return new ScheduledFault(Scenario.millis(from), Scenario.millis(to), fault);
  }
}
