package glomers.workbench.run;

import glomers.workbench.finding.Excuse;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.history.Operation;
import glomers.workbench.loop.EventLoop;
import glomers.workbench.message.Packet;
import glomers.workbench.network.Network;
import glomers.workbench.run.watch.Watcher;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the nodes on which no final read succeeded. Nobody knows which values such a node has, so
 * the run can't be valid. Created when the final reads begin; confined to the event-loop thread.
 */
final class FinalReadCheck implements Watcher {
  /** Findings that say why a client got no usable reply. They are listed before ours. */
  private static final Set<FindingKind> CAUSES =
      Set.of(
          FindingKind.SILENCED,
          FindingKind.HELD_BACK,
          FindingKind.MESSAGE_STORM,
          FindingKind.REPLY_TO_NO_REQUEST,
          FindingKind.REPLY_WITHOUT_IN_REPLY_TO);

  private final Scenario scenario;
  private final EventLoop loop;
  private final Network network;
  private final long began;
  private final long sentBefore;
  private final Map<String, Long> delivered = new LinkedHashMap<>(); // when each node got its read
  private final Set<String> asking = new LinkedHashSet<>(); // their reads may need the network
  private final Map<String, Operation> failed = new LinkedHashMap<>(); // by node
  private boolean hasSlowTraffic; // whether messages that a read may wait for were still travelling

  FinalReadCheck(Scenario scenario, EventLoop loop, Network network) {
    this.scenario = scenario;
    this.loop = loop;
    this.network = network;
    began = loop.now();
    sentBefore = network.stats().servers().sent();
  }

  @Override
  public void delivering(Packet packet, long now) {
    if (NodeNames.isClient(packet.src())) {
      delivered.put(packet.dest(), now);
    }
  }

  /** A message to a peer counts only if the read prompted it, so that gossip excuses nothing. */
  @Override
  public void sent(String node, Packet packet) {
    long since = loop.now() - (loop.isRealTime() ? Excuse.NOTICEABLE : 0);
    boolean isPrompted = !packet.isReply() && delivered.getOrDefault(node, Long.MIN_VALUE) >= since;
    if (isPrompted || NodeNames.isService(packet.dest())) {
      asking.add(node);
    }
  }

  /** Records the final reads, once all of them have ended. */
  void end(List<Operation> reads) {
    reads.forEach(read -> failed.put(scenario.nodeOf(read.process()), read));
    reads.stream()
        .filter(Operation::isOkRead)
        .forEach(ok -> failed.remove(scenario.nodeOf(ok.process())));
    long waited = loop.now() - began;
    // A quarter of the wait will do: latencies vary, and a program may pause between requests.
    long inTransit =
        (network.stats().servers().sent() - sentBefore) * scenario.latency().meanNanos();
    hasSlowTraffic =
        inTransit > waited / 4 && waited >= Excuse.NOTICEABLE && network.quietNanos() < waited / 2;
  }

  /** Returns the run's other findings, with one more for each node whose final reads failed. */
  List<Finding> addTo(List<Finding> others) {
    if (others.stream().anyMatch(finding -> finding.is(FindingKind.NEVER_OK_READ))) {
      return others; // that finding says more
    }
    int index = others.size();
    while (index > 0 && !isCause(others.get(index - 1))) {
      index--;
    }
    List<Finding> all = new ArrayList<>(others);
    all.addAll(
        index,
        scenario.nodeIds().stream()
            .filter(failed::containsKey)
            .map(node -> judge(node, others))
            .toList());
    return all;
  }

  /** Whether a finding explains a failed read. A handler's exception leads to an error reply. */
  private boolean isCause(Finding other) {
    boolean isRefused = other.node().map(failed::get).filter(it -> !it.timedOut()).isPresent();
    return CAUSES.contains(other.what()) || (isRefused && other.is(FindingKind.EXCEPTION));
  }

  private Finding judge(String node, List<Finding> others) {
    Operation read = failed.get(node);
    boolean isSlow =
        (hasSlowTraffic && asking.contains(node))
            || (read.timedOut() && network.disruptedSince(began));
    String what = read.timedOut() ? "timed out" : "failed (it " + read.failure() + ")";
    String text =
        "%s's final read %s, so the test can't tell which values %1$s has".formatted(node, what);
    if (isSlow || (read.timedOut() && wasMachineBusy(node, others))) {
      String why = isSlow ? ". The network's latency" : ". A busy machine";
      return new Finding(
          FindingKind.SLOW_FINAL_READ, Optional.of(node), text + why + " may be the cause");
    }
    return new Finding(FindingKind.NO_FINAL_READ, Optional.of(node), text);
  }

  /** Whether deliveries were late enough to explain a silence, given what the node was doing. */
  private boolean wasMachineBusy(String node, List<Finding> others) {
    long needed =
        others.stream()
            .filter(it -> it.is(FindingKind.NO_ANSWER) && it.node().equals(Optional.of(node)))
            .mapToLong(it -> it.excuse().nanos())
            .map(nanos -> nanos == Excuse.UNSEEN ? Excuse.NOTICEABLE : nanos)
            .max()
            .orElse(Excuse.NOTICEABLE);
    return network.lateness().deliveries().explain(new Excuse(needed, began, Long.MAX_VALUE));
  }
}
