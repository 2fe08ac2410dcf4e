package glomers.workbench.learn.steps;

import glomers.workbench.run.Outcome;
import glomers.workbench.scenario.Targets;
import java.util.ArrayList;
import java.util.List;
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

  /**
   * Returns a further line with the figures that meet their targets, because the failure states the
   * others. Returns an empty string if there are no such figures.
   */
  static String besidesMisses(Outcome outcome) {
    Targets targets = outcome.scenario().targets().orElseThrow();
    Map<String, Long> latencies = outcome.workload().stableLatencies();
    List<String> met = new ArrayList<>();
    if (outcome.messagesPerOperation() < targets.messagesPerOperation()) {
      met.add(
          String.format(
              Locale.ROOT, "%.1f messages per operation", outcome.messagesPerOperation()));
    }
    if (!latencies.isEmpty() && latencies.get("0.5") < targets.medianMillis()) {
      met.add("a median delay of " + latencies.get("0.5") + " ms");
    }
    if (!latencies.isEmpty() && latencies.get("1") < targets.maxMillis()) {
      met.add("a longest delay of " + latencies.get("1") + " ms");
    }
    return met.isEmpty() ? "" : "\nThe run had " + String.join(" and ", met) + ".";
  }

  /** Whether a run's median or longest delay misses its target. */
  static boolean missesDelay(Outcome outcome) {
    Targets targets = outcome.scenario().targets().orElseThrow();
    Map<String, Long> latencies = outcome.workload().stableLatencies();
    return latencies.getOrDefault("0.5", 0L) >= targets.medianMillis()
        || latencies.getOrDefault("1", 0L) >= targets.maxMillis();
  }

  private static String text(Outcome outcome) {
    Map<String, Long> latencies = outcome.workload().stableLatencies();
    return String.format(
            Locale.ROOT, "%.1f messages per operation and ", outcome.messagesPerOperation())
        + (latencies.isEmpty()
            ? "no stable values"
            : String.format(
                "a median stable latency of %s ms (maximum %s ms)",
                latencies.get("0.5"), latencies.get("1")));
  }
}
