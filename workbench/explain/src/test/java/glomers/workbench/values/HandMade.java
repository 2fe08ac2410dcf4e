package glomers.workbench.values;

import glomers.workbench.checker.SetFull;
import glomers.workbench.checker.Stats;
import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.LoggedException;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.History;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import glomers.workbench.history.ReadRecorder;
import glomers.workbench.network.InjectedFault;
import glomers.workbench.network.Lateness;
import glomers.workbench.network.NetworkStats;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Challenge;
import glomers.workbench.scenario.CrashKind;
import glomers.workbench.scenario.Fault;
import glomers.workbench.scenario.Fault.Effect;
import glomers.workbench.scenario.FaultKind;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScenarioBuilder;
import glomers.workbench.scenario.Schedule;
import glomers.workbench.scenario.ScheduledOperation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A test whose records are written by hand: the operations, the faults, and the journal. Process i
 * is the client of node i. Times are in milliseconds; messages are numbered from 0.
 */
final class HandMade {
  private final Scenario scenario;
  private long now; // in milliseconds
  private final History history = new History(() -> nanos(now), operation -> {});
  private final Map<String, ReadRecorder> readings = new HashMap<>();
  private final List<InjectedFault> injectedFaults = new ArrayList<>();
  private final List<LoggedException> exceptions = new ArrayList<>();
  private final List<ScheduledOperation> invocations = new ArrayList<>();
  private final StringBuilder journal = new StringBuilder();
  private final NetworkStats net = new NetworkStats();
  private final List<Finding> findings = new ArrayList<>();
  private boolean atEnd;
  private int messages;

  private HandMade(int nodes) {
    scenario = ScenarioBuilder.of(Challenge.C3B).nodes(nodes).build();
  }

  static HandMade nodes(int count) {
    return new HandMade(count);
  }

  HandMade broadcast(long value, String node, long begin, long end) {
    return operation(node, Operation.BROADCAST, Optional.of(value), begin, Type.OK, end);
  }

  HandMade unacknowledged(long value, String node, long begin) {
    return operation(
        node,
        Operation.BROADCAST,
        Optional.of(value),
        begin,
        Type.INFO,
        begin,
        Operation.NO_ANSWER);
  }

  HandMade read(String node, long begin, Object... shown) {
    Optional<Object> reading =
        Optional.of(
            readings.computeIfAbsent(node, n -> new ReadRecorder()).add(Arrays.asList(shown)));
    return operation(node, Operation.READ, reading, begin, Type.OK, begin);
  }

  /** Two reads by two clients, which end together. Only the one that begins first shows a value. */
  HandMade overlappingReads(String node, long begin, long end, long shown) {
    int process = Integer.parseInt(node.substring(1));
    int another = process + scenario.nodeCount();
    ReadRecorder reads = readings.computeIfAbsent(node, n -> new ReadRecorder());
    now = begin;
    history.add(process, Type.INVOKE, Operation.READ, Optional.empty());
    now = begin + 1;
    history.add(another, Type.INVOKE, Operation.READ, Optional.empty());
    now = end;
    history.add(another, Type.OK, Operation.READ, Optional.of(reads.add(List.of())));
    history.add(process, Type.OK, Operation.READ, Optional.of(reads.add(List.of(shown))));
    invocations.add(new ScheduledOperation(nanos(begin), node, Optional.empty()));
    invocations.add(new ScheduledOperation(nanos(begin + 1), node, Optional.empty()));
    return this;
  }

  HandMade unansweredRead(String node, long begin) {
    return operation(
        node, Operation.READ, Optional.empty(), begin, Type.FAIL, begin + 5000, "net-timeout");
  }

  HandMade failedRead(String node, long begin, Object error) {
    return operation(node, Operation.READ, Optional.empty(), begin, Type.FAIL, begin, error);
  }

  /** From here on, reads are final. */
  HandMade end() {
    atEnd = true;
    return this;
  }

  HandMade fault(FaultKind fault, String detail, long begin, long end) {
    int number = 1;
    for (InjectedFault before : injectedFaults) {
      number += before.is(fault) ? 1 : 0;
    }
    InjectedFault injected =
        new InjectedFault(fault(fault, detail), number, nanos(begin), new Effect() {});
    injected.end(nanos(end));
    injectedFaults.add(injected);
    return this;
  }

  /** A crash of one node. */
  HandMade crash(String node, long begin, long end) {
    Fault crash = Fault.stop(CrashKind.CRASH, List.of(node), 0);
    InjectedFault injected = new InjectedFault(crash, 1, nanos(begin), new Effect() {});
    injected.end(nanos(end));
    injectedFaults.add(injected);
    return this;
  }

  private static Fault fault(FaultKind fault, String detail) {
    return switch (fault.target()) {
      case LINKS -> Fault.cut(fault, detail, Set.of());
      case SHARE -> Fault.sampled(fault, percent(detail), 0);
      case ALL -> Fault.slow();
      case NODES -> Fault.pause(List.of(detail.split(" ")));
    };
  }

  private static int percent(String detail) {
    return Integer.parseInt(detail.substring(0, detail.indexOf('%')));
  }

  /** A message that was delivered. */
  HandMade delivered(String src, String dest, long sent, long received, String body) {
    return message(src, dest, sent, ",\"received\":" + nanos(received), body);
  }

  HandMade lost(String src, String dest, long sent, String by, String body) {
    return message(src, dest, sent, ",\"lost\":" + nanos(sent) + ",\"by\":\"" + by + "\"", body);
  }

  HandMade underWay(String src, String dest, long sent, String body) {
    return message(src, dest, sent, "", body);
  }

  /** The next message is a duplicate of the previous one. */
  HandMade copy() {
    messages--;
    return this;
  }

  /** Maelstrom read nothing from a node after a time. */
  HandMade unreadAfter(String node, long time) {
    net.unreadAfter(node, nanos(time));
    return this;
  }

  /** The workbench stopped reading a node. */
  HandMade silenced(String node) {
    findings.add(new Finding(FindingKind.SILENCED, Optional.of(node), "too late"));
    return this;
  }

  /** A node logged an exception. */
  HandMade threw(LoggedException exception) {
    exceptions.add(exception);
    return this;
  }

  Outcome outcome() {
    List<Operation> operations = history.operations();
    return new Outcome(
        scenario,
        operations,
        SetFull.check(operations),
        Stats.of(operations),
        Verdict.VALID,
        net,
        new Lateness(),
        injectedFaults,
        Optional.empty(),
        findings,
        exceptions,
        true,
        Optional.empty(),
        Schedule.of(invocations, List.of()),
        /* isSimulated= */ false);
  }

  /** The explanation of one value. */
  Explanation explain(long value, Path directory) throws IOException {
    return Explainer.explain(outcome(), file(directory)).stream()
        .filter(explanation -> explanation.value() == value)
        .findFirst()
        .orElseThrow();
  }

  /** How one value spread. */
  ValueSpread spread(long value, Path directory) throws IOException {
    return ValueSpread.of(outcome(), file(directory), value).orElseThrow();
  }

  /** How the value spread that shows most about the test. */
  ValueSpread spread(Path directory) throws IOException {
    Outcome outcome = outcome();
    TracedRun traced = TracedRun.of(outcome, file(directory)).orElseThrow();
    return ValueSpread.ofMostTelling(outcome, traced).orElseThrow();
  }

  private Path file(Path directory) throws IOException {
    return Files.writeString(directory.resolve("messages.jsonl"), journal);
  }

  /** Why one value was lost or late, sentence by sentence. */
  List<String> why(long value, Path directory) throws IOException {
    return explain(value, directory).why();
  }

  private HandMade message(String src, String dest, long sent, String fate, String body) {
    journal.append(
        "{\"id\":%s,\"src\":\"%s\",\"dest\":\"%s\",\"sent\":%s%s,\"body\":%s}\n"
            .formatted(messages++, src, dest, nanos(sent), fate, body.replace('\'', '"')));
    return this;
  }

  private HandMade operation(
      String node,
      String function,
      Optional<Object> value,
      long begin,
      Type type,
      long end,
      Object... error) {
    int process = Integer.parseInt(node.substring(1));
    Optional<Object> asked = function.equals(Operation.READ) ? Optional.empty() : value;
    now = begin;
    history.add(process, Type.INVOKE, function, asked);
    now = end;
    history.add(process, type, function, value, error);
    if (!atEnd) {
      invocations.add(
          new ScheduledOperation(nanos(begin), node, asked.map(broadcast -> (Long) broadcast)));
    }
    return this;
  }

  private static long nanos(long millis) {
    return millis * 1_000_000;
  }
}
