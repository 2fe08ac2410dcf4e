package glomers.workbench.threads.interleaving;

import static glomers.workbench.threads.interleaving.InterleavingFailure.UNDECIDED;

import glomers.workbench.finding.FindingKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Judges a run in which the calls' messages to peers were dropped: retries must deliver each value.
 */
final class RetryJudge {

  /** The waits between rounds of reads, five minutes in all. Most runs end after the first. */
  private static final List<Long> WAIT_MILLIS = List.of(1_000L, 4_000L, 15_000L, 280_000L);

  private RetryJudge() {}

  static Set<InterleavingFailure> finishAndJudge(Clients clients) {
    Set<InterleavingFailure> failures = new LinkedHashSet<>();
    for (long millis : WAIT_MILLIS) {
      failures.clear();
      clients.cluster().advance(millis);
      clients.cluster().ids().forEach(node -> read(clients, node).ifPresent(failures::add));
      if (clients.isStopped()) {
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
    Optional<List<Long>> shown = clients.read(node);
    if (shown.isEmpty()) {
      return Optional.of(UNDECIDED);
    }
    String text =
        "value %s is lost if the network drops what these calls send to peers: five minutes later, %s still does not show it";
    return expected.stream()
        .filter(value -> !shown.get().contains(value))
        .findFirst()
        .map(value -> new InterleavingFailure(FindingKind.UNLOCKED, text.formatted(value, node)));
  }
}
