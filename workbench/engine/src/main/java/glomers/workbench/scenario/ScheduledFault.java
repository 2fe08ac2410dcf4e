package glomers.workbench.scenario;

import java.util.concurrent.TimeUnit;

/**
 * A fault and its times, either planned before a test or recorded during one. Immutable.
 *
 * @param fromNanos when it begins, in nanoseconds since the operations began
 * @param toNanos when it ends, on the same clock; in a test, every fault ends by the time limit
 * @param followsSeed whether the fault has no seed of its own, so that it varies with the
 *     scenario's
 */
public record ScheduledFault(long fromNanos, long toNanos, Fault fault, boolean followsSeed) {
  public ScheduledFault {
    if (fromNanos < 0 || toNanos < fromNanos) {
      throw new IllegalArgumentException(
          "a fault can't begin at %s ms and end at %s ms"
              .formatted(
                  TimeUnit.NANOSECONDS.toMillis(fromNanos),
                  TimeUnit.NANOSECONDS.toMillis(toNanos)));
    }
  }

  /** A fault that is the same with every seed of the scenario. */
  public ScheduledFault(long fromNanos, long toNanos, Fault fault) {
    this(fromNanos, toNanos, fault, false);
  }

  /**
   * Returns the fault for another seed of the scenario.
   *
   * @param change the scenario's old seed XOR its new one, so the old seed gives the same fault
   */
  ScheduledFault reseeded(long change) {
    return followsSeed
        ? new ScheduledFault(
            fromNanos,
            toNanos,
            Fault.sampled(fault.kind(), fault.percent(), fault.seed() ^ change),
            true)
        : this;
  }
}
