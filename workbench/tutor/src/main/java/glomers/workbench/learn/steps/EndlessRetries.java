package glomers.workbench.learn.steps;

import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.message.Packet;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.NodeNames;
import glomers.workbench.scenario.Scenario;
import glomers.workbench.scenario.ScheduledFault;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Detects nodes that stop sending values, until a fault makes them resend a value for ever. It
 * watches a run of {@link Scenarios#lateFault}, in which the fault affects only the last value.
 *
 * <p>If the nodes also resend all earlier values, they may gossip their whole set on purpose, and
 * get only a remark. Otherwise they retry a message that its receiver has had for long. The
 * detector follows values instead of messages, so other traffic and the form of an acknowledgement
 * don't matter. Confined to the event-loop thread.
 */
final class EndlessRetries implements HabitCheck.Detector {
  private static final long EARLY_VALUE = 1_000_357;
  private static final long LAST_VALUE = 1_000_677;

  /**
   * The values to broadcast, in order. A node may keep sending its smallest, greatest, first or
   * latest value as a summary, so the detector follows the latest ones before and after the fault.
   */
  static final List<Long> VALUES = List.of(1_001_317L, 1_000_037L, EARLY_VALUE, LAST_VALUE);

  private static final int MIN_REPEATS = 3;

  private final List<String> nodes;
  private final ScheduledFault fault;
  private final Map<List<String>, Repeats> links = new LinkedHashMap<>(); // in the value's order
  // Times are in nanoseconds since the operations began.
  private long began;
  private long earlyBeforeFault; // when the early value was last sent before the fault
  private final Map<Long, Long> lastSent = new LinkedHashMap<>(); // by value
  private long end = Long.MAX_VALUE; // the first read, which may prompt nodes to exchange values

  /** How one link has carried the last value since the fault ended. */
  private static final class Repeats {
    int count;
    long last;
    long longestGap;
    Response first;

    /** A longer silence shows that the repeats have stopped. */
    long patience() {
      return longestGap * 3 / 2;
    }
  }

  EndlessRetries(Scenario scenario) {
    nodes = scenario.nodeIds();
    fault = scenario.schedule().scheduledFaults().getFirst();
  }

  @Override
  public void begin(long now) {
    began = now;
  }

  @Override
  public void add(Entry entry) {
    Packet packet = entry.packet();
    long sent = entry.sent() - began;
    if (NodeNames.isClient(packet.src()) && packet.type().equals("read")) {
      end = Math.min(end, sent);
    }
    if (sent >= end || !nodes.contains(packet.src()) || !nodes.contains(packet.dest())) {
      return;
    }
    String body = new String(packet.json(), StandardCharsets.UTF_8);
    List<Long> carried = VALUES.stream().filter(it -> body.contains(it.toString())).toList();
    carried.forEach(value -> lastSent.put(value, sent));
    if (carried.contains(EARLY_VALUE) && sent < fault.fromNanos()) {
      earlyBeforeFault = sent;
    }
    Repeats back = links.get(List.of(packet.dest(), packet.src()));
    if (back != null && back.first != null) {
      back.first.offer(entry, EndlessValues.PROMPT_NANOS);
    }
    if (carried.contains(LAST_VALUE)) {
      Repeats link =
          links.computeIfAbsent(List.of(packet.src(), packet.dest()), _ -> new Repeats());
      if (sent > fault.toNanos()) {
        link.first = link.count == 0 ? new Response(entry) : link.first;
        link.longestGap = link.count++ == 0 ? 0 : Math.max(link.longestGap, sent - link.last);
        link.last = sent;
      }
    }
  }

  @Override
  public Outcome addTo(Outcome run) {
    Optional<Repeats> endless =
        links.values().stream()
            .filter(it -> it.count >= MIN_REPEATS && end - it.last <= it.patience())
            .filter(it -> fault.fromNanos() - earlyBeforeFault > it.patience())
            .findFirst()
            .filter(_ -> run.completed() && MissingValues.of(run).isEmpty());
    Outcome rest = run.without(Set.of(FindingKind.NOT_QUIET));
    return endless.map(it -> rest.withRetries(finding(it), it.first.request())).orElse(rest);
  }

  /** Returns this detector's finding of a kind. Other mistakes in its run belong to other steps. */
  static Optional<Finding> in(Outcome run, FindingKind kind) {
    return run.findings().stream().filter(it -> it.is(kind) && run.completed()).findFirst();
  }

  private Finding finding(Repeats link) {
    Packet first = link.first.request();
    long halfway = (fault.toNanos() + end) / 2;
    boolean isWholeSet = VALUES.stream().allMatch(it -> lastSent.getOrDefault(it, 0L) > halfway);
    String text =
        "%s was still sending %s to %s when the test ended, %s s after the fault. Before the fault, the nodes had stopped sending values. For example: %s"
            .formatted(
                first.src(),
                isWholeSet ? "values" : "value " + LAST_VALUE,
                first.dest(),
                Math.round((end - fault.toNanos()) / 1e9),
                link.first.text());
    return isWholeSet
        ? new Finding(FindingKind.ENDLESS_VALUES, text + "\n" + EndlessValues.IF_GOSSIP)
        : new Finding(FindingKind.NOT_QUIET, text).withValue(LAST_VALUE);
  }
}
