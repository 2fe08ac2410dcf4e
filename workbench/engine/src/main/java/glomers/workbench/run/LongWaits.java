package glomers.workbench.run;

import glomers.workbench.checker.Verdict;
import glomers.workbench.cluster.Cluster;
import glomers.workbench.concurrent.NodeThreads;
import glomers.workbench.finding.Finding;
import glomers.workbench.finding.FindingKind;
import glomers.workbench.finding.Located;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/** Adds to a failed simulation at which lines its nodes wait, and for what. */
final class LongWaits {
  private static final Set<FindingKind> SYMPTOMS =
      EnumSet.of(
          FindingKind.NO_INIT_OK,
          FindingKind.NO_TOPOLOGY_OK,
          FindingKind.NO_ANSWER,
          FindingKind.LATE_ANSWER,
          FindingKind.SILENCED);

  private LongWaits() {}

  /** Adds each node's wait to the first finding that it explains, or else as a note. */
  static Outcome explain(Outcome outcome, Cluster cluster) {
    Outcome explained = outcome;
    for (String node : outcome.scenario().nodeIds()) {
      Optional<NodeThreads> threads = cluster.threads(node);
      Optional<Located> wait = threads.flatMap(NodeThreads::longWait);
      Finding symptom = firstSymptom(outcome, node).orElse(null);
      if (symptom != null) {
        Finding caused =
            wait.or(() -> threads.flatMap(NodeThreads::programWaits))
                .map(symptom::withCause)
                .orElse(symptom);
        explained = explained.reworded(it -> it.equals(symptom) ? caused : it);
      } else if (wait.isPresent() && outcome.verdict() == Verdict.INVALID) {
        explained =
            explained.with(new Finding(FindingKind.STILL_WAITS, Optional.of(node), wait.get()));
      }
    }
    return explained;
  }

  private static Optional<Finding> firstSymptom(Outcome outcome, String node) {
    return outcome.findings().stream()
        .filter(it -> SYMPTOMS.contains(it.what()) && it.node().equals(Optional.of(node)))
        .findFirst();
  }
}
