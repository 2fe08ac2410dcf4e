package glomers.workbench.learn.steps;

import glomers.workbench.run.Outcome;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** What the targets of a challenge are about, whether a run meets them or not. */
public final class Figures {
  private Figures() {}

  /** The figures of a run; empty if its challenge has no targets. */
  public static Optional<String> of(Outcome outcome) {
    return outcome.targets().map(targets -> text(outcome));
  }

  private static String text(Outcome outcome) {
    Map<String, Long> latencies = outcome.workload().stableLatencies();
    return String.format(
            Locale.ROOT, "%.1f messages per operation and ", outcome.messagesPerOperation())
        + (latencies.isEmpty()
            ? "no stable values"
            : "a median stable latency of %d ms (maximum %d ms)"
                .formatted(latencies.get("0.5"), latencies.get("1")));
  }
}
