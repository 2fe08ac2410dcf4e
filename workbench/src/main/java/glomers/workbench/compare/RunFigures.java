package glomers.workbench.compare;

import glomers.workbench.checker.Verdict;
import glomers.workbench.explain.FinalReads;
import glomers.workbench.run.Outcome;
import java.util.Locale;
import java.util.Map;

/**
 * The figures by which a comparison tells runs apart. A latency is infinite if values are missing,
 * and otherwise NaN if no value was stable. Immutable.
 *
 * @param missing the number of {@linkplain FinalReads#missing missing} values
 * @param halfMillis the median stable latency
 * @param allMillis the maximum stable latency
 */
public record RunFigures(
    int missing, double halfMillis, double allMillis, double messagesPerValue) {
  public static RunFigures of(Outcome outcome) {
    int missing = outcome.verdict() == Verdict.VALID ? 0 : FinalReads.of(outcome).missing().size();
    return new RunFigures(
        missing,
        latency(outcome, "0.5", missing),
        latency(outcome, "1", missing),
        outcome.messagesPerValue());
  }

  private static double latency(Outcome outcome, String quantile, int missing) {
    Map<String, Long> latencies = outcome.workload().stableLatencies();
    if (missing > 0) {
      return Double.POSITIVE_INFINITY;
    }
    return latencies.isEmpty() ? Double.NaN : latencies.get(quantile).doubleValue();
  }

  /** Formats a figure for a table. */
  public static String text(double figure, int decimals) {
    if (Double.isNaN(figure)) {
      return "-";
    }
    return Double.isInfinite(figure)
        ? "never"
        : String.format(Locale.ROOT, "%." + decimals + "f", figure);
  }
}
