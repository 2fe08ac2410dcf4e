package glomers.workbench.run;

import glomers.workbench.cluster.Cluster;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Explains a simulated node's missing or late replies by the line at which the node waits. */
final class LongWaits {
  private static final Set<FindingKind> SYMPTOMS =
      EnumSet.of(
          FindingKind.NO_INIT_OK,
          FindingKind.NO_TOPOLOGY_OK,
          FindingKind.NO_ANSWER,
          FindingKind.LATE_ANSWER,
          FindingKind.SILENCED);

  private LongWaits() {}

  /** Returns the run with each node's wait added to the first finding that it explains. */
  static Outcome explain(Outcome outcome, Cluster cluster) {
    Map<String, Finding> first = new LinkedHashMap<>();
    outcome.findings().stream()
        .filter(finding -> SYMPTOMS.contains(finding.what()))
        .forEach(finding -> finding.node().ifPresent(node -> first.putIfAbsent(node, finding)));
    return first.isEmpty()
        ? outcome
        : outcome.reworded(finding ->
            finding
                .node()
                .filter(node -> finding.equals(first.get(node)))
                .flatMap(cluster::longWait)
                .map(finding::withCause)
                .orElse(finding));
  }
}
