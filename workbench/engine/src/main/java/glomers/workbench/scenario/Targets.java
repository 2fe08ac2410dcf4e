package glomers.workbench.scenario;

import java.util.Map;

/**
 * The performance targets of a challenge. A solution must stay below all three. Immutable. Source:
 * the pages of Gossip Glomers challenges 3d and 3e.
 *
 * <p>The stable latency of a value is the time from its acknowledgement, or the first read that
 * shows it, until all later reads show it.
 *
 * @param messagesPerOperation messages between nodes per operation
 * @param medianMillis the median stable latency, in milliseconds
 * @param maxMillis the maximum stable latency, in milliseconds
 */
public record Targets(double messagesPerOperation, long medianMillis, long maxMillis) {
  /**
   * A program that sends messages again may send more if answers are late, but not so many times as
   * many.
   */
  private static final int FAR = 10;

  /** Whether a program spends more messages an operation than any load explains. */
  public boolean areFarExceededBy(double messages) {
    return messages >= FAR * messagesPerOperation;
  }

  /** Whether stable latencies, by quantile, miss a target. */
  public boolean areMissedBy(Map<String, Long> latencies) {
    return latencies.getOrDefault("0.5", 0L) >= medianMillis
        || latencies.getOrDefault("1", 0L) >= maxMillis;
  }
}
