package glomers.workbench.run;

import glomers.workbench.checker.SetFull;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Phrases;
import glomers.workbench.history.Operation;
import glomers.workbench.history.Operation.Type;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds values that were acknowledged, but that no successful read began after. It is unknown
 * whether they are lost. Thread-safe.
 */
final class NeverRead {
  private static final int VALUES_SHOWN = 5;

  private NeverRead() {}

  /** Returns a finding about these values; empty if there are none. */
  static Optional<Finding> in(Collection<Operation> history, SetFull.Result workload) {
    Set<Long> acknowledged = new LinkedHashSet<>();
    history.stream()
        .filter(operation -> operation.isBroadcast() && operation.type() == Type.OK)
        .forEach(operation -> acknowledged.add(operation.broadcastValue()));
    List<Long> unread = workload.neverRead().stream().filter(acknowledged::contains).toList();
    if (unread.isEmpty()) {
      return Optional.empty();
    }
    String text =
        Phrases.values(unread, VALUES_SHOWN)
            + (unread.size() == 1 ? " was" : " were")
            + " acknowledged, but no later read succeeded, so the test can't tell whether any node"
            + " kept "
            + (unread.size() == 1 ? "it" : "them");
    return Optional.of(new Finding(FindingKind.NEVER_READ, text).withValue(unread.getFirst()));
  }
}
