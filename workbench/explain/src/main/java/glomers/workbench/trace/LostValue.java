package glomers.workbench.trace;

import glomers.workbench.history.Operation;
import glomers.workbench.message.Packet;
import glomers.workbench.run.Outcome;
import glomers.workbench.values.FinalReads;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A value that some nodes lack at the end of a run. Immutable.
 *
 * @param nodes the nodes whose final read lacks the value
 * @param expected all broadcast values that were acknowledged or appear in a final read
 */
record LostValue(long value, List<String> nodes, SortedSet<Long> expected) {
  /** Returns the smallest expected value that is missing from some node's final read, if any. */
  static Optional<LostValue> in(Outcome outcome) {
    FinalReads reads = FinalReads.of(outcome);
    SortedSet<Long> expected = new TreeSet<>();
    for (Operation operation : outcome.history()) {
      if (operation.isBroadcast()
          && (operation.type() == Operation.Type.OK
              || reads.nodes().stream()
                  .anyMatch(node -> shows(reads, node, operation.broadcastValue())))) {
        expected.add(operation.broadcastValue());
      }
    }
    List<String> readNodes =
        reads.nodes().stream().filter(node -> reads.shown(node).isPresent()).toList();
    return expected.stream()
        .map(value ->
            new LostValue(
                value,
                readNodes.stream().filter(node -> !shows(reads, node, value)).toList(),
                expected))
        .filter(loss -> !loss.nodes.isEmpty())
        .findFirst();
  }

  /**
   * Returns what a replay without this effect must save. If the effect overwrites the value with
   * others, skipping it may lose those instead, so they don't count. If it erases the value on a
   * node that lacks it at the end, only that value counts.
   */
  LostValue ifSkipped(Effect effect) {
    SortedSet<Long> needed = new TreeSet<>(expected);
    if (gainBy(effect) < 0 && effect.action() instanceof Action.Change change) {
      needed.removeIf(other -> change.after().count(other) > change.before().count(other));
      needed.removeIf(other -> other != value && nodes.contains(effect.node()));
    }
    return new LostValue(value, nodes, needed);
  }

  /** Whether {@code other} completed with no exceptions and with no expected value lost. */
  boolean isAvoidedIn(Outcome other) {
    if (!other.completed() || !other.exceptions().isEmpty()) {
      return false;
    }
    FinalReads reads = FinalReads.of(other);
    return reads.nodes().stream()
        .allMatch(node -> expected.stream().allMatch(each -> shows(reads, node, each)));
  }

  /** Whether the value appears as a number in the message's body. */
  boolean isIn(Packet packet) {
    return Snapshot.mentions(Descriptions.fields(packet), value);
  }

  /**
   * Returns the reply that promised the value to a client: the first acknowledgement, or else the
   * first read that showed it.
   */
  Optional<Effect> promiseIn(EffectRecorder run) {
    List<Packet> requests =
        run.executions().stream()
            .flatMap(it -> it.event.packet().stream())
            .filter(this::isIn)
            .toList();
    List<Effect> replies =
        run.effects().stream()
            .filter(it -> it.is(Action.Send.class) && Descriptions.isClient(it.packet().dest()))
            .toList();
    return replies.stream()
        .filter(it -> requests.stream().anyMatch(request -> acknowledges(it.packet(), request)))
        .findFirst()
        .or(() ->
            replies.stream()
                .filter(it -> it.packet().type().equals("read_ok") && isIn(it.packet()))
                .findFirst());
  }

  private static boolean acknowledges(Packet reply, Packet request) {
    return reply.type().equals("broadcast_ok")
        && reply.dest().equals(request.src())
        && reply.isReplyTo(request);
  }

  /** Whether an effect sends the value to a node that lacks it at the end. */
  boolean isDeliveryAttempt(Effect effect) {
    return effect.action() instanceof Action.Send send
        && nodes.contains(send.packet().dest())
        && isIn(send.packet());
  }

  /** Whether the effect sends any expected value, not just the lost one, to another node. */
  boolean isSpreadBy(Effect effect) {
    if (effect.action() instanceof Action.Send send
        && !Descriptions.isClient(send.packet().dest())) {
      String fields = Descriptions.fields(send.packet());
      return expected.stream().anyMatch(any -> Snapshot.mentions(fields, any));
    }
    return false;
  }

  /** Returns how many copies of the value the effect adds to a field; negative for a removal. */
  int gainBy(Effect effect) {
    return effect.action() instanceof Action.Change change
        ? change.after().count(value) - change.before().count(value)
        : 0;
  }

  /** Whether the effect sends the value, adds it to a field, or removes it from a field. */
  boolean isMovedBy(Effect effect) {
    return effect.action() instanceof Action.Send send ? isIn(send.packet()) : gainBy(effect) != 0;
  }

  boolean isStoredIn(EffectRecorder.Execution execution) {
    return execution.effects.stream().anyMatch(effect -> gainBy(effect) > 0);
  }

  private static boolean shows(FinalReads reads, String node, long value) {
    return reads.shown(node).filter(shown -> shown.contains(value)).isPresent();
  }
}
