package glomers.workbench.interleaving;

import glomers.common.protocol.Body;
import glomers.workbench.finding.FindingKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Judges a run in which the calls' messages to peers were dropped: retries must deliver each value.
 */
final class RetryJudge {
  /** The result of a run that neither delivers every value nor proves a loss. It accuses nobody. */
  static final InterleavingFailure UNDECIDED =
      new InterleavingFailure(FindingKind.NO_ANSWER, "the run is undecided");

  /** The waits between rounds of reads, five minutes in all. Most runs end after the first. */
  private static final List<Long> WAIT_MILLIS = List.of(1_000L, 4_000L, 15_000L, 280_000L);

  private static final long REPLY_MILLIS = 100;

  private RetryJudge() {}

  static Set<InterleavingFailure> finishAndJudge(Clients clients, Scheduler scheduler) {
    Set<InterleavingFailure> failures = new LinkedHashSet<>();
    for (long millis : WAIT_MILLIS) {
      failures.clear();
      clients.cluster().advance(millis);
      clients.cluster().ids().forEach(node -> read(clients, node).ifPresent(failures::add));
      if (scheduler.isStopped() || clients.cluster().loop().isStopped()) {
        return Set.of(UNDECIDED);
      } else if (failures.isEmpty()) {
        break;
      }
    }
    return failures;
  }

  private static Optional<InterleavingFailure> read(Clients clients, String node) {
    List<Long> expected =
        clients.acknowledged().values().stream().flatMap(Set::stream).sorted().toList();
    clients.deliverRequest("c9", node, new Body.Read());
    clients.cluster().advance(REPLY_MILLIS);
    long count = clients.requests().size(); // also the id of this read
    if (clients.replies().size() < count
        || !(clients.replies().get(count).body() instanceof Body.ReadOk read)) {
      return Optional.of(UNDECIDED);
    }
    String text =
        "value %d is lost if the network drops what these calls send to peers: five minutes later, %s still does not show it";
    return expected.stream()
        .filter(value -> !read.messages().contains(value))
        .findFirst()
        .map(value -> new InterleavingFailure(FindingKind.UNLOCKED, text.formatted(value, node)));
  }
}
