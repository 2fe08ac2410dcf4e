package glomers.workbench.report;

import glomers.workbench.checker.Verdict;
import glomers.workbench.run.MissingValues;
import glomers.workbench.run.Outcome;
import java.util.Locale;
import java.util.Map;

/**
 * The figures by which a comparison tells runs apart. A latency is infinite if values are missing,
 * and otherwise NaN if no value was stable. Immutable.
 *
 * @param missing the number of {@linkplain MissingValues missing} values
 * @param halfMillis the median stable latency
 * @param allMillis the maximum stable latency
 * @param bytesPerValue the size of the messages' bodies; NaN if it was not counted
 * @param completed false if the run was aborted; only JSON then has its latencies and missing
 *     values
 */
public record RunFigures(
    int missing,
    double halfMillis,
    double allMillis,
    double messagesPerValue,
    double bytesPerValue,
    boolean completed) {
  public static final String MISSING = "missing: values that some node lacks at the end";
  public static final String DELAY =
      "delay: how long acknowledged values were missing from reads (0 if under 1 ms)";

  public static RunFigures of(Outcome outcome) {
    return of(outcome, Double.NaN);
  }

  /** Returns the figures of a run whose nodes sent each other this many bytes. */
  public static RunFigures of(Outcome outcome, double bytes) {
    int missing = outcome.verdict() == Verdict.VALID ? 0 : MissingValues.of(outcome).size();
    return new RunFigures(
        missing,
        latency(outcome, "0.5", missing),
        latency(outcome, "1", missing),
        outcome.messagesPerValue(),
        bytes / Math.max(1, outcome.workload().attempts()),
        outcome.completed());
  }

  /** Returns the median latency for tables and pages; NaN if the run was aborted. */
  public double medianDelay() {
    return completed ? halfMillis : Double.NaN;
  }

  /** Returns the maximum latency for tables and pages; NaN if the run was aborted. */
  public double longestDelay() {
    return completed ? allMillis : Double.NaN;
  }

  /** Formats a latency with its unit. */
  public static String millis(double latency) {
    return text(latency, 0) + (Double.isFinite(latency) ? " ms" : "");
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
        ? "for ever"
        : String.format(Locale.ROOT, "%." + decimals + "f", figure);
  }
}
