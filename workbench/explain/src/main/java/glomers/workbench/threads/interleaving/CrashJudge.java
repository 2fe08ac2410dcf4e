package glomers.workbench.threads.interleaving;

import static glomers.workbench.threads.interleaving.InterleavingFailure.UNDECIDED;

import glomers.common.protocol.Body;
import glomers.common.protocol.Message;
import glomers.common.protocol.MessageCodec;
import glomers.workbench.finding.FindingKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Judges a single node as if it had crashed right after each reply that acknowledges or shows a
 * value. The records' format is the program's own, so only a restart can tell whether they hold a
 * value.
 */
final class CrashJudge {
  /** The waits for an acknowledgement, or for a recovery. Most programs need only the first. */
  private static final List<Long> WAIT_MILLIS = List.of(100L, 900L, 9_000L);

  /** No set of calls broadcasts more values. */
  private static final int MAX_VALUES = 3;

  private static final String LOST =
      "value %s is lost if n0 crashes right after its %s to %s: n0 restarts with the records that it had synced by then, and a read does not show the value";

  private CrashJudge() {}

  /**
   * Waits for the replies, and checks each.
   *
   * @param restart starts the program in a new cluster, with the given records on its disk
   */
  static Set<InterleavingFailure> finishAndJudge(
      Clients clients, Function<String, Clients> restart) {
    for (long millis : WAIT_MILLIS) {
      if (clients.replies().size() < clients.requests().size()) {
        clients.cluster().advance(millis);
      }
    }
    Set<InterleavingFailure> failures = new LinkedHashSet<>();
    clients
        .syncedAtReply()
        .forEach((reply, records) -> {
          for (long value : promisedBy(reply, clients)) {
            findLoss(value, reply, restart.apply(records)).ifPresent(failures::add);
          }
        });
    return failures;
  }

  private static List<Long> promisedBy(Message reply, Clients clients) {
    Body request = clients.requests().get(reply.inReplyTo().orElseThrow()).body();
    if (reply.body() instanceof Body.BroadcastOk && request instanceof Body.Broadcast broadcast) {
      return List.of(broadcast.message());
    }
    return reply.body() instanceof Body.ReadOk read
        ? read.messages().stream().limit(MAX_VALUES).toList()
        : List.of();
  }

  private static Optional<InterleavingFailure> findLoss(
      long value, Message reply, Clients restarted) {
    Optional<List<Long>> shown = Optional.empty();
    for (long millis : WAIT_MILLIS) {
      restarted.cluster().advance(millis);
      shown = restarted.read("n0");
      if (shown.isPresent() && shown.get().contains(value)) {
        return Optional.empty();
      }
    }
    return Optional.of(
        shown.isEmpty() || restarted.isStopped()
            ? UNDECIDED
            : new InterleavingFailure(
                FindingKind.ACKNOWLEDGED_EARLY,
                LOST.formatted(value, MessageCodec.typeOf(reply.body()), reply.dest())));
  }
}
